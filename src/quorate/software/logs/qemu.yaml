software: QEMU
phrases:
- kind: exec-format
  pattern: "qemu-\\w+(?:-static)?: Could not open '{file}'"
  examples: "qemu-x86_64: Could not open '/lib64/ld-linux-x86-64.so.2': No such file or directory"
