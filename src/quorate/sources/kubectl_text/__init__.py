"""Parse pasted text: output of kubectl and similar tools, mixed with Markdown, prompts, prose and logs.

`reader.read_text` splits a text into blocks and gives each to the reader of its form. What a form leaves out stays out of
the objects, and `Pasted` says which resources were listed in full.
"""
