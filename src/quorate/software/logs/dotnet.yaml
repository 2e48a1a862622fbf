software: .NET
phrases:
- kind: refused
  pattern: 'Failed to connect to {host}:{port}|Connection refused \({host}:{port}\)'
  examples: 'Npgsql.NpgsqlException (0x80004005): Failed to connect to 10.96.0.9:5432'
- kind: refused
  pattern: 'A network-related or instance-specific error occurred while establishing a connection to SQL Server'
  examples: 'Microsoft.Data.SqlClient.SqlException (0x80131904): A network-related or instance-specific error occurred while establishing a connection to SQL Server.'
- kind: unresolved
  pattern: 'No such host is known|SocketException \((?:00000001, )?(?:11|0xFFFDFFFF|0xFFFDFFFE).*(?:Resource temporarily unavailable|Name or service)'
  examples: 'System.Net.Http.HttpRequestException: No such host is known. (orders:80)'
- kind: missing-setting
  pattern: "(?:Value cannot be null\\. \\(Parameter '{variable}'\\)|The ConnectionString property has not been initialized|No connection string named)"
  examples: "System.ArgumentNullException: Value cannot be null. (Parameter 'connectionString')"
- kind: missing-file
  pattern: "Could not load file or assembly '{name}|No server certificate was specified|Couldn't find a valid ICU package"
  examples: "System.IO.FileNotFoundException: Could not load file or assembly 'Shop.Core, Version=1.0.0.0'"
- kind: not-permitted
  pattern: "Access to the path '{file}' is denied"
  examples: "System.UnauthorizedAccessException: Access to the path '/data/keys' is denied."
- kind: missing-file
  pattern: "Could not find (?:file|a part of the path) '{file}'"
  examples: "System.IO.FileNotFoundException: Could not find file '/app/appsettings.json'."
- kind: port-taken
  pattern: 'Failed to bind to address https?://\S*?:{port}: address already in use'
  examples: 'System.IO.IOException: Failed to bind to address http://[::]:8080: address already in use.'
- kind: low-port
  pattern: 'SocketException \(13\): Permission denied|Error -13 EACCES permission denied'
  meaning: 'it may not listen on its port: below 1024 only root may, and it does not run as root'
  advice: 'Let it listen on a port above 1023, such as ASPNETCORE_URLS=http://+:8080, and change containerPort, the probes and the targetPort of its Service with it'
  examples: ['System.Net.Sockets.SocketException (13): Permission denied', 'Microsoft.AspNetCore.Server.Kestrel.Internal.Networking.UvException: Error -13 EACCES permission denied']
- kind: out-of-memory
  pattern: 'System\.OutOfMemoryException'
  examples: "System.OutOfMemoryException: Exception of type 'System.OutOfMemoryException' was thrown."
- kind: wrong-runtime
  pattern: 'You must install or update \.NET to run this application'
  examples: 'You must install or update .NET to run this application.'
- kind: certificate
  pattern: 'The remote certificate (?:is invalid|was rejected)'
  examples: 'AuthenticationException: The remote certificate is invalid because of errors in the certificate chain: UntrustedRoot'
- kind: pool-empty
  pattern: 'The connection pool has been exhausted|Timeout expired\.\s+The timeout period elapsed prior to obtaining a connection from the pool'
  examples: 'The connection pool has been exhausted, either raise MaxPoolSize (currently 100) or Timeout (currently 15 seconds)'
- kind: missing-setting
  pattern: "Connection string '{variable}' not found"
  examples: "System.InvalidOperationException: Connection string 'DefaultConnection' not found."
- kind: invalid-setting
  pattern: "The input string '{value}' was not in a correct format|String '{value}' was not recognized as a valid|Failed to convert configuration value(?: '{value}')? at '(?:[\\w:]*:)?{variable}' to type"
  examples: ["System.FormatException: The input string '1h' was not in a correct format.", "System.InvalidOperationException: Failed to convert configuration value at 'Cache:Seconds' to type 'System.Int32'."]
- kind: wrong-key
  pattern: 'The key \{?[\w-]+\}? was not found in the key ring'
  meaning: 'each pod has its own keys for cookies and forms, so one does not read what another has written'
  advice: 'Let all pods keep the keys of ASP.NET Data Protection in one place that outlives them: a shared volume, Redis or a database, with the same application name'
  examples: 'System.Security.Cryptography.CryptographicException: The key {a6ef5bc2-fdcc-4c0c-a3a5-cda9a1733d70} was not found in the key ring.'
- kind: refused
  pattern: "IDX20803: Unable to obtain configuration from: '(?:\\w+://)?{host}"
  meaning: 'the identity provider cannot be reached from the pod, or shows another certificate'
  examples: "System.InvalidOperationException: IDX20803: Unable to obtain configuration from: 'https://id.example.org/.well-known/openid-configuration'."
- kind: migration
  pattern: "The model for context '{name}' has pending changes"
  examples: "The model for context 'ShopContext' has pending changes. Add a new migration before updating the database."
- kind: program
  pattern: "Unable to resolve service for type '{name}' while attempting to activate"
  meaning: 'a component of the application is not registered'
  advice: 'If it ran elsewhere, compare ASPNETCORE_ENVIRONMENT and the settings that switch components on; else its code is at fault'
  examples: "System.InvalidOperationException: Unable to resolve service for type 'Shop.IOrders' while attempting to activate 'Shop.OrdersController'."
- kind: other-address
  pattern: 'handling the remote login\.?.*Correlation failed|^(?:System\.Exception: |---> )?Correlation failed\.?$'
  meaning: 'the cookie of a login does not come back, mostly as the application sees plain HTTP behind a proxy that ends TLS'
  advice: 'Let it trust the headers of the proxy (ASPNETCORE_FORWARDEDHEADERS_ENABLED=true), and give all pods the same keys of Data Protection'
  examples: 'System.Exception: Correlation failed.'
