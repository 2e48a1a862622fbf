software: machine learning
phrases:
# vLLM, Ollama, PyTorch
- kind: gpu
  pattern: 'CUDA (?:error: )?out of memory|CUDA_ERROR_OUT_OF_MEMORY|cudaMalloc failed: out of memory'
  meaning: 'the GPU has too little memory for the model'
  advice: 'Use a smaller or quantised model, a shorter context or smaller batches, or a node with a larger GPU. Look whether another process uses the same one (nvidia-smi)'
  examples: 'torch.OutOfMemoryError: CUDA out of memory. Tried to allocate 2.00 GiB. GPU 0 has a total capacity of 23.69 GiB of which 1.21 GiB is free.'
- kind: gpu
  pattern: 'max seq len.{0,120}larger than the (?:maximum number of tokens that can be stored in KV cache|available KV cache memory)|No available memory for the cache blocks'
  meaning: 'beside the model the GPU has too little memory for a context of that length'
  advice: 'Lower --max-model-len, or raise --gpu-memory-utilization a little; else use more or larger GPUs (--tensor-parallel-size)'
  examples: ["ValueError: The model's max seq len (131072) is larger than the maximum number of tokens that can be stored in KV cache (56736).", "ValueError: To serve at least one request with the models's max seq len (40960), 4.38 GiB KV cache is needed, which is larger than the available KV cache memory (0.85 GiB)."]
- kind: gpu
  pattern: 'Free memory on device .{0,60} is less than desired GPU memory utilization'
  meaning: 'another process already uses a part of the GPU'
  advice: 'Find what else runs on that GPU (nvidia-smi on the node, pods with time slicing), or lower --gpu-memory-utilization'
  examples: 'ValueError: Free memory on device cuda:0 (3.22/15.54 GiB) on startup is less than desired GPU memory utilization (0.9, 13.9 GiB).'
- kind: gpu
  pattern: 'No CUDA GPUs are available|Found no NVIDIA driver on your system|Failed to infer device type|no CUDA-capable device is detected|libcuda\.so\.1: cannot open shared object file'
  meaning: 'the container sees no GPU'
  advice: 'Request one in its limits (nvidia.com/gpu: 1), and check that the node has the device plugin and the NVIDIA runtime (runtimeClassName: nvidia where that is not the default)'
  examples: ['RuntimeError: No CUDA GPUs are available', 'RuntimeError: Found no NVIDIA driver on your system.', 'ImportError: libcuda.so.1: cannot open shared object file: No such file or directory']
- kind: gpu
  pattern: 'CUDA driver version is insufficient for CUDA runtime version|NVIDIA driver on your system is too old|forward compatibility was attempted on non supported HW|unsatisfied condition: cuda'
  meaning: 'the driver of the node is older than the CUDA version in the image needs'
  advice: 'Update the NVIDIA driver of the node, or use an image with an older CUDA version'
  examples: ['CUDA driver version is insufficient for CUDA runtime version', 'nvidia-container-cli: requirement error: unsatisfied condition: cuda>=12.8, please update your driver to a newer version']
- kind: gpu
  pattern: 'no kernel image is available for execution on the device|Bfloat16 is only supported on GPUs with compute capability|engine plan file is generated on an incompatible device'
  meaning: 'the program or the model is not made for this type of GPU'
  advice: 'Run it on a node with a GPU that it supports (node selector), set --dtype=half for older ones, or build the engine again on this type'
  examples: ['RuntimeError: CUDA error: no kernel image is available for execution on the device', 'The engine plan file is generated on an incompatible device, expecting compute 8.9 got compute 8.6, please rebuild.']
- kind: login-denied
  pattern: 'Cannot access gated repo for url|You are trying to access a gated repo|Access to model {name} is restricted'
  meaning: 'the model may only be loaded by users who have accepted its terms'
  advice: 'Accept the terms of the model at its page, and give the pod a token of that user (HF_TOKEN, from a Secret)'
  examples: 'Cannot access gated repo for url https://huggingface.co/meta-llama/Llama-3.1-8B/resolve/main/config.json.'
- kind: out-of-memory
  pattern: 'model requires more system memory \('
  examples: 'model requires more system memory (9.1 GiB) than is available (7.6 GiB)'
- kind: full
  pattern: 'is possible that dataloader.s workers are out of shared memory|(?:unable to|could not) (?:write to|open) file </torch_\w+>|/dev/shm.{0,60}No space left on device'
  meaning: 'its processes have too little shared memory: /dev/shm of a container has 64 MiB'
  advice: 'Mount an emptyDir with medium: Memory at /dev/shm; it counts towards the memory limit'
  examples: ["RuntimeError: DataLoader worker (pid 41) is killed by signal: Bus error. It is possible that dataloader's workers are out of shared memory.", 'RuntimeError: unable to write to file </torch_118_3>']
- kind: missing-data
  pattern: 'model [''"]{name}[''"] not found, try pulling it first'
  meaning: 'Ollama does not have the model that it is asked for'
  advice: 'Pull it in the pod of Ollama ("ollama pull"), on a volume that outlives the pod, or correct the name'
  examples: 'model "llama3.2" not found, try pulling it first'
# Ray, Triton
- kind: other-release
  pattern: '(?<!patch )Version mismatch: The cluster was started with'
  meaning: 'the pods of the Ray cluster have different versions of Ray or Python'
  advice: 'Use the same image for the head, the workers and the clients; rayVersion of the RayCluster should name its version'
  examples: 'RuntimeError: Version mismatch: The cluster was started with:'
- kind: missing-file
  pattern: 'failed to load all models|Poll failed for model directory ''{name}'''
  meaning: 'Triton could not load a model'
  advice: 'Read the table of models above this line: it says why for each. Often the folder of its version (1/) or its config.pbtxt is missing'
  examples: 'error: creating server: Internal - failed to load all models'
