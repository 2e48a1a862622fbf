software: musl
phrases:
- kind: wrong-runtime
  pattern: 'Error loading shared library ld-linux\S*: No such file|Error relocating {file}: \S+ symbol not found'
  examples: ['Error loading shared library ld-linux-x86-64.so.2: No such file or directory (needed by /app/x.node)', 'Error relocating /app/x: __memcpy_chk: symbol not found']
