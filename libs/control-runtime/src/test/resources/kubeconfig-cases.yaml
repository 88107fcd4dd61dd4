# The cases of KubeContextTest. In each, a client discovers and lists the nodes of MockCluster.
#
#   cluster, user   fields of the kubeconfig; the defaults are the mock's server and CA, and `token: t`. Null removes one
#   files           other files beside it; `first` precedes it in KUBECONFIG
#   env             environment variables
#   plugin          the `status` that ./plugin prints, as a here-document of the shell; $RUN counts its runs
#   faults          how the mock responds to successive list requests, or to discovery
#   sees            how the last list request differs from a direct one with `Bearer t` and gzip
#   error           part of Myriad's message if both clients fail
#   kubectl         `fails` or `succeeds` where kubectl differs
#   execInfo        `spec` of KUBERNETES_EXEC_INFO
#   saved           texts that the kubeconfig contains afterwards
#   slow            whether the case runs only in the profile `clients`
#
# The mock replaces @NAME@. The address 0.0.0.0 leads to this machine, but is not exempt from proxies.

# Cluster
defaults: {}
server with a path: {cluster: {server: "https://127.0.0.1:@PORT@/k8s/c-1/?x=y"}, sees: {prefix: /k8s/c-1}}
server with a password: {cluster: {server: "https://me:pw@127.0.0.1:@PORT@"}, sees: {authorization: Basic bWU6cHc=}}
server with an upper-case scheme: {cluster: {server: "HTTPS://127.0.0.1:@PORT@"}}
server without TLS gets no credentials: {cluster: {server: "http://127.0.0.1:@PLAIN@"}, sees: {authorization: null}}
server without a scheme: {cluster: {server: "127.0.0.1:@PLAIN@"}, sees: {authorization: null}}
server at the unspecified address: {cluster: &any {server: "https://0.0.0.0:@PORT@"}}
server with an invalid port: {cluster: {server: "https://127.0.0.1:port"}, error: server is not a URL}
certificate-authority-data: {cluster: {certificate-authority: null, certificate-authority-data: "@CA64@"}}
certificate-authority after an invalid certificate: {cluster: {certificate-authority: null, certificate-authority-data: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCkFBQUEKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQoK@CA64@"}}
certificate-authority in both forms: {cluster: {certificate-authority: other.crt, certificate-authority-data: "@CA64@"}, kubectl: fails}
certificate-authority of others: {cluster: {certificate-authority: other.crt}, error: certificate signed by unknown authority}
certificate-authority missing: {cluster: {certificate-authority: gone.crt}, error: gone.crt}
system authorities: {cluster: {certificate-authority: null}, error: certificate signed by unknown authority}
SSL_CERT_FILE: {cluster: {certificate-authority: null}, env: {SSL_CERT_FILE: "@DIR@/ca.crt"}}
SSL_CERT_DIR: {cluster: {certificate-authority: null}, env: {SSL_CERT_DIR: "@DIR@"}}
insecure-skip-tls-verify: {cluster: {certificate-authority: null, insecure-skip-tls-verify: true, tls-server-name: wrong.invalid}, sees: {sni: wrong.invalid}}
insecure-skip-tls-verify with a CA: {cluster: {insecure-skip-tls-verify: true}, error: is not allowed}
tls-server-name: {cluster: {tls-server-name: api.invalid}, sees: {sni: api.invalid}}
tls-server-name without dots: {cluster: {tls-server-name: kubernetes}, sees: {sni: kubernetes}}
tls-server-name with an address: {cluster: {server: "https://localhost:@PORT@", tls-server-name: 127.0.0.1}}
tls-server-name that the certificate lacks: {cluster: {tls-server-name: wrong.invalid}, error: wrong.invalid}
tls-server-name without dots that the certificate lacks: {cluster: {tls-server-name: wrong}, error: wrong}
disable-compression: {cluster: {disable-compression: true}, sees: {accept-encoding: null}}
empty and unknown fields: {cluster: {proxy-url: "", tls-server-name: "", new: 1}, user: {token: t, as: "", as-groups: [], as-user-extra: {}, exec: null}}

# Proxies
proxy-url: {cluster: {server: "https://api.invalid", proxy-url: "http://127.0.0.1:@PROXY@"}, sees: {sni: api.invalid, proxy: "CONNECT api.invalid:443"}}
proxy-url with a password: {cluster: {proxy-url: "http://me:p@w%3A+@127.0.0.1:@PROXY@"}, sees: {proxy: "CONNECT 127.0.0.1:@PORT@ me:p@w:+"}}
proxy-url with a wrong password: {cluster: {proxy-url: "http://me:wrong@127.0.0.1:@PROXY@"}, error: "407"}
proxy-url with TLS: {cluster: {proxy-url: "https://127.0.0.1:@SECURE_PROXY@"}, sees: {proxy: "CONNECT 127.0.0.1:@PORT@"}}
proxy-url with TLS and another name: {cluster: {proxy-url: "https://localhost:@SECURE_PROXY@"}, error: through the proxy}
proxy-url with SOCKS: {cluster: {server: "https://api.invalid", proxy-url: "socks5://me:pw@127.0.0.1:@PROXY@"}, sees: {sni: api.invalid, proxy: "SOCKS api.invalid:443 me:pw"}}
proxy-url with another scheme: {cluster: {proxy-url: "ftp://127.0.0.1:@PROXY@"}, error: proxy-url must be}
proxy-url precedes the variables:
  cluster: {<<: *any, proxy-url: "http://127.0.0.1:@PROXY@"}
  env: {HTTPS_PROXY: "http://me:wrong@127.0.0.1:@PROXY@", NO_PROXY: "*"}
  sees: &proxied {proxy: "CONNECT 0.0.0.0:@PORT@"}
HTTPS_PROXY: {cluster: *any, env: &proxy {HTTPS_PROXY: "http://127.0.0.1:@PROXY@"}, sees: *proxied}
HTTPS_PROXY in lower case, without a scheme: {cluster: *any, env: {https_proxy: "127.0.0.1:@PROXY@"}, sees: *proxied}
HTTPS_PROXY in both cases: {cluster: *any, env: {<<: *proxy, https_proxy: "http://me:wrong@127.0.0.1:@PROXY@"}, sees: *proxied}
HTTPS_PROXY with SOCKS: {cluster: *any, env: {HTTPS_PROXY: "socks5h://127.0.0.1:@PROXY@"}, sees: {proxy: "SOCKS 0.0.0.0:@PORT@"}}
HTTPS_PROXY and the loopback: {env: *proxy}
HTTP_PROXY:
  cluster: {server: "http://0.0.0.0:@PLAIN@"}
  env: {HTTP_PROXY: "http://me:pw@127.0.0.1:@PROXY@"}
  sees: {authorization: null, proxy: "GET 0.0.0.0:@PLAIN@ me:pw"}
HTTP_PROXY and a secure server: {cluster: *any, env: {HTTP_PROXY: "127.0.0.1:@PROXY@", ALL_PROXY: "127.0.0.1:@PROXY@"}}
NO_PROXY for all: {cluster: *any, env: {<<: *proxy, no_proxy: "*"}}
NO_PROXY for a network: {cluster: *any, env: {<<: *proxy, NO_PROXY: "a.invalid, 0.0.0.0/8"}}
NO_PROXY for a port: {cluster: *any, env: {<<: *proxy, NO_PROXY: "0.0.0.0:@PORT@"}}
NO_PROXY for other addresses: {cluster: *any, env: {<<: *proxy, NO_PROXY: "0.0.0.0:1,1.0.0.0/8,,.0"}, sees: *proxied}
NO_PROXY for other names:
  cluster: {server: "https://api.invalid"}
  env: {<<: *proxy, NO_PROXY: ".api.invalid,pi.invalid,api.invalid:1"}
  sees: {sni: api.invalid, proxy: "CONNECT api.invalid:443"}

# AuthInfo
client-certificate: {user: &certificate {client-certificate: ec.crt, client-key: ec.key}, sees: &ec {authorization: null, certificate: CN=ec}}
client-certificate-data: {user: {client-certificate-data: "@CERTIFICATE64@", client-key-data: "@KEY64@"}, sees: *ec}
client-certificate with RSA: {user: {client-certificate: rsa.crt, client-key: rsa.key}, sees: {authorization: null, certificate: CN=rsa}}
client-certificate with Ed25519: {user: {client-certificate: ed25519.crt, client-key: ed25519.key}, sees: {authorization: null, certificate: CN=ed25519}}
client-certificate and token: {user: {<<: *certificate, token: t}, sees: {certificate: CN=ec}}
client-certificate without a key: {user: {client-certificate: ec.crt}, error: needs client-key}
token rejected: {user: {token: revoked-1}, error: Unauthorized}
token with a line break: {user: {token: "a\nb"}, error: line break}
tokenFile: {user: {tokenFile: token}, files: {token: "t\n"}}
tokenFile precedes token: {user: {token: old, tokenFile: token}, files: {token: t}}
tokenFile missing: {user: {tokenFile: gone}, error: gone}
tokenFile missing beside a token: {user: {token: t, tokenFile: gone}}
username and password: {user: {username: me, password: pw}, sees: {authorization: Basic bWU6cHc=}}
username and token: {user: {username: me, token: t}, error: cannot have both}
impersonation:
  user: {token: t, as: jürgen, as-uid: "7", as-groups: [a, b], as-user-extra: {example.com/scope: [read, list]}}
  sees: {impersonate-user: jürgen, impersonate-uid: "7", impersonate-group: "a,b", impersonate-extra-example.com%2fscope: "read,list"}
impersonation without a user: {user: {token: t, as-groups: [a]}, error: need a user}
oidc:
  user: {auth-provider: {name: oidc, config: &oidc {idp-issuer-url: "https://127.0.0.1:@PORT@/", idp-certificate-authority-data: "@CA64@", client-id: k, id-token: "@VALID@"}}}
  sees: &valid {authorization: "Bearer @VALID@"}
oidc refresh:
  user: {auth-provider: {name: oidc, config: {<<: *oidc, id-token: "@EXPIRED@", refresh-token: unspent, client-secret: in-header}}}
  sees: *valid
  saved: ["@VALID@", rotated, in-header]
oidc refresh with the secret in the form:
  user: {auth-provider: {name: oidc, config: {<<: *oidc, id-token: "", refresh-token: unspent, client-secret: in-form}}}
  sees: *valid
oidc refresh refused: {user: {auth-provider: {name: oidc, config: {<<: *oidc, id-token: "@EXPIRED@", refresh-token: spent}}}, error: invalid_grant}
oidc without a refresh token: {user: {auth-provider: {name: oidc, config: {<<: *oidc, id-token: "@EXPIRED@"}}}, error: log in again}
oidc with an opaque token: {user: {auth-provider: {name: oidc, config: {<<: *oidc, id-token: abc}}}, error: not a JWT}
token precedes oidc: {user: {token: t, auth-provider: {name: oidc, config: *oidc}}}
auth-provider that was removed: {user: {auth-provider: {name: gcp}}, error: use a credential plugin}

# ExecConfig
exec:
  user: &exec {exec: &plugin {apiVersion: client.authentication.k8s.io/v1, command: ./plugin, interactiveMode: IfAvailable}}
  execInfo: {interactive: false}
exec with args and env:
  user: {exec: {<<: *plugin, command: sh, args: ["@DIR@/plugin", "a b"], env: [{name: WHO, value: me}]}}
  plugin: '{"token": "$1-$WHO-$RUN"}'
  sees: {authorization: Bearer a b-me-1}
exec of v1beta1: {user: {exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: ./plugin, args: null, env: [{name: VERSION, value: v1beta1}]}}}
exec of v1alpha1: {user: {exec: {<<: *plugin, apiVersion: client.authentication.k8s.io/v1alpha1}}, error: is not supported}
exec that prints another version: {user: {exec: {<<: *plugin, env: [{name: VERSION, value: v1beta1}]}}, error: printed no ExecCredential}
exec that prints YAML: {user: *exec, plugin: "{token: t, expirationTimestamp: null}"}
exec with a certificate: {user: *exec, plugin: '{"clientCertificateData": "$(pem ec.crt)", "clientKeyData": "$(pem ec.key)"}', sees: *ec}
exec with half a certificate: {user: *exec, plugin: '{"token": "t", "clientKeyData": "$(pem ec.key)"}', error: only one of}
exec with an expired token: {user: *exec, plugin: '{"token": "t", "expirationTimestamp": "2020-01-01T01:00:00.5+01:00"}'}
exec runs again after a 401: {user: *exec, plugin: '{"token": "revoked-$RUN"}', sees: {authorization: Bearer revoked-2}}
exec replaces a certificate after a 401:
  user: *exec
  plugin: '{"token": "revoked-$RUN", "clientCertificateData": "$(pem $KEY.crt)", "clientKeyData": "$(pem $KEY.key)"}'
  sees: {authorization: Bearer revoked-2, certificate: CN=rsa}
exec with provideClusterInfo:
  cluster:
    <<: &info {server: "https://127.0.0.1:@PORT@", tls-server-name: api.invalid, proxy-url: "http://127.0.0.1:@PROXY@", disable-compression: true}
    extensions: [{name: other, extension: {}}, {name: client.authentication.k8s.io/exec, extension: {audience: a}}]
  user: {exec: {<<: *plugin, provideClusterInfo: true, interactiveMode: Never}}
  execInfo: {interactive: false, cluster: {<<: *info, certificate-authority-data: "@CA64@", config: {audience: a}}}
  sees: {sni: api.invalid, proxy: "CONNECT 127.0.0.1:@PORT@", accept-encoding: null}
exec that needs a terminal: {user: {exec: {<<: *plugin, interactiveMode: Always}}, error: needs a terminal}
exec with an unknown interactiveMode: {user: {exec: {<<: *plugin, interactiveMode: Often}}, error: interactiveMode must be}
exec without interactiveMode: {user: {exec: {<<: *plugin, interactiveMode: null}}, kubectl: fails}
exec on the PATH: {user: {exec: {<<: *plugin, command: plugin}}, env: {PATH: "@DIR@:/usr/bin:/bin"}}
exec on a relative PATH:
  user: {exec: {<<: *plugin, command: plugin}}
  env: {PATH: "../../../../../../../../../../../..@DIR@:/usr/bin:/bin"}
  error: relative to the working directory
exec with installHint: {user: {exec: {<<: *plugin, command: no-such-plugin, installHint: "Ask\nfor it"}}, error: Ask for it}
exec and auth-provider: {user: {<<: *exec, auth-provider: {name: oidc, config: *oidc}}, error: cannot have both}
token precedes exec: {user: {<<: *exec, token: static}, sees: {authorization: Bearer static}}
password precedes exec: {user: {<<: *exec, username: me, password: pw}, sees: {authorization: Basic bWU6cHc=}}
certificate precedes exec: {user: {<<: [*exec, *certificate]}, sees: *ec}
kuberc denies all:
  user: *exec
  files: &deny {.kube/kuberc: {<<: &kuberc {apiVersion: kubectl.config.k8s.io/v1beta1, kind: Preference}, credentialPluginPolicy: DenyAll}}
  error: does not allow
kuberc is off: {user: *exec, files: *deny, env: {KUBERC: "off"}}
kuberc allows the plugin:
  user: *exec
  files: {.kube/kuberc: {<<: *kuberc, credentialPluginPolicy: Allowlist, credentialPluginAllowlist: [{command: "@DIR@/plugin"}]}}
kuberc allows another plugin:
  user: *exec
  files: {rc: {<<: *kuberc, credentialPluginPolicy: Allowlist, credentialPluginAllowlist: [{command: plugin}]}}
  env: {KUBERC: "@DIR@/rc"}
  error: does not allow

# Files
the first file's entry wins as a whole: {files: {first: {users: [{name: u, user: *certificate}]}}, sees: *ec}
the first file's current-context wins: {files: {first: "current-context: gone"}, error: no context named "gone"}
an empty file: {files: {first: "# nothing\n---\n"}}
null lists: {files: {first: {clusters: null, users: null, contexts: null, current-context: ""}}}
JSON with tabs: {files: {first: "{\n\t\"users\": [{\"name\": \"u\", \"user\": {\"token\": \"a\"}}]\n}"}, sees: &a {authorization: Bearer a}}
anchors and duplicate keys: {files: {first: "x: &a {token: b, token: a}\nusers: [{name: u, user: {<<: *a}}]\n---\nusers: []"}, sees: *a}
a user that is not needed:
  cluster: {server: "http://127.0.0.1:@PLAIN@"}
  files: {first: {contexts: [{name: x, context: {cluster: c, user: gone}}]}}
  sees: {authorization: null}

# Requests
429 with Retry-After: {faults: [throttle, throttle]}
429 ten times: {faults: [throttle, throttle, throttle, throttle, throttle, throttle, throttle, throttle, throttle, throttle], slow: true}
429 without Retry-After: {faults: ["429"], kubectl: fails}
503 with Retry-After: {faults: [unavailable]}
status 500: {faults: ["500"], error: fault}
connection closed: {faults: [close, close]}
connection closed within the body: {faults: [truncate], kubectl: fails}
expired continue token: {faults: [stale-page, "410"], kubectl: fails}
redirect: {faults: [none, redirect], sees: {prefix: /moved}}
redirect to another server: {faults: [none, redirect-away], error: redirected to, kubectl: succeeds}
large headers: {faults: [cookie]}
login page: {faults: [html], error: ""}
no aggregated discovery: {faults: [legacy-discovery]}
slow response: {faults: [delay], slow: true}
