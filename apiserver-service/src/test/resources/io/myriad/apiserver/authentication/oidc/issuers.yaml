# The issuers of tokens.txt. MockIssuer replaces the variables.
apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
jwt:
- issuer: {url: "$BASE/sub", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: sub, prefix: 'o:'}, groups: {claim: groups, prefix: 'g:'}}
- issuer: {url: "$BASE/email", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: email, prefix: ''}}
- issuer: {url: "$BASE/required", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: name, prefix: ''}, uid: {claim: id}}
  claimValidationRules: [{claim: level, requiredValue: '1'}, {claim: empty}]
- issuer: {url: "$BASE/audiences", certificateAuthority: $CA, audiences: [app, other], audienceMatchPolicy: MatchAny}
  claimMappings: {username: {claim: sub, prefix: ''}}
- issuer: {url: "$BASE/mapped", certificateAuthority: $CA, audiences: [app]}
  claimMappings:
    username: {expression: claims.name}
    groups: {expression: 'claims.?roles.orValue([])'}
    uid: {expression: 'claims.?id.orValue("")'}
    extra:
    - {key: example.com/team, valueExpression: 'claims.?team.orValue("")'}
    - {key: example.com/nested, valueExpression: 'has(claims.apps) ? claims.apps.my__dash__app : ""'}
    - {key: example.com/number, valueExpression: 'has(claims.n) ? string(type(claims.n) == double) : ""'}
- issuer: {url: "$BASE/rules", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: sub, prefix: ''}, groups: {claim: groups, prefix: ''}}
  claimValidationRules:
  - {expression: 'claims.age > 3', message: too young}
  - {expression: '!has(claims.nbf) || claims.exp - claims.nbf <= 3600'}
  - {expression: '!has(claims.n) || claims.n == 4 && claims.n + 1.0 == 5.0'}
  userValidationRules:
  - {expression: '!user.username.startsWith("system:")'}
  - {expression: 'user.groups.all(group, !group.startsWith("system:"))'}
  - {expression: '!("JTI=revoked" in user.extra[?"authentication.kubernetes.io/credential-id"].orValue([]))'}
- issuer: {url: "$BASE/verified", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {expression: claims.email}}
  claimValidationRules: [{expression: 'claims.?email_verified.orValue(true) == true'}]
- issuer: {url: "$BASE/redirect", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: sub, prefix: ''}}
- issuer: {url: "$BASE/mismatch", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: sub, prefix: ''}}
- issuer: {url: "$BASE/rotating", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: sub, prefix: ''}}
- issuer: {url: "$BASE/no-id", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: sub, prefix: ''}}
- issuer: {url: "$BASE/cached", certificateAuthority: $CA, audiences: [app]}
  claimMappings: {username: {claim: sub, prefix: ''}}
- issuer: {url: "$BASE/elsewhere", certificateAuthority: $CA, audiences: [app], discoveryURL: "$BASE/elsewhere/discovery"}
  claimMappings: {username: {claim: sub, prefix: ''}}
