package io.myriad.apiserver.authentication.oidc;

import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

import com.nimbusds.jose.JWSAlgorithm;

import io.myriad.api.value.Names;
import io.myriad.apiserver.config.ConfigNode;
import io.myriad.cel.admission.AdmissionExpression;
import io.myriad.cel.admission.ExpressionResult;
import io.myriad.cel.admission.ExpressionScope;
import io.myriad.certificates.PemKeys;
import io.myriad.certificates.TrustedAuthorities;

/**
 * Decodes the entries of {@code jwt} in one authentication configuration, and validates them as kube-apiserver does.
 */
final class JwtSettingsReader {
    private static final ExpressionScope CLAIMS = ExpressionScope.of("claims");
    private static final Pattern RESERVED_KEY = Pattern.compile("([^/]*\\.)?(k8s|kubernetes)\\.io/.*");

    private final List<String> reserved;
    private final Set<JWSAlgorithm> algorithms;
    private final Set<String> urls = new HashSet<>();
    private final Set<String> discoveryUrls = new HashSet<>();

    /** @param reserved the issuers of service account tokens */
    JwtSettingsReader(List<String> reserved, Set<JWSAlgorithm> algorithms) {
        this.reserved = reserved;
        this.algorithms = algorithms;
    }

    JwtSettings read(ConfigNode entry) {
        ConfigNode.Fields jwt = entry.fields("issuer", "claimValidationRules", "claimMappings", "userValidationRules");
        JwtSettings.Issuer issuer = issuer(jwt.at("issuer"));
        // Collects the expressions that are searched for a use of email_verified.
        Set<String> expressions = new HashSet<>();
        Map<String, String> required = new LinkedHashMap<>();
        List<JwtSettings.Rule> claimRules = claimRules(jwt.at("claimValidationRules"), required, expressions);
        ConfigNode.Fields mappings = jwt.at("claimMappings").fields("username", "groups", "uid", "extra");
        ConfigNode.Fields name = mappings.at("username").fields("claim", "prefix", "expression");
        ClaimMapping username = prefixed(name);
        mappings.at("username").require(!username.equals(ClaimMapping.NONE), "claim or expression is required");
        ClaimMapping groups = prefixed(mappings.at("groups").fields("claim", "prefix", "expression"));
        ClaimMapping uid = mapping(mappings.at("uid").fields("claim", "expression"), "");
        Map<String, ClaimMapping> extra = extra(mappings.at("extra"), expressions);
        ConfigNode naming = name.at("expression");
        if (!naming.text().isEmpty() && CLAIMS.selects(naming.text(), "claims", "email")) {
            expressions.add(naming.text());
            naming.require(expressions.stream().anyMatch(one -> CLAIMS.selects(one, "claims", "email_verified")),
                    "uses claims.email, so claims.email_verified must be used here, in claimMappings.extra or in"
                            + " claimValidationRules");
        }
        Set<String> seen = new HashSet<>();
        List<JwtSettings.Rule> userRules = jwt.at("userValidationRules").items().stream()
                .map(rule -> rule(rule.fields("expression", "message"), ExpressionScope.ofUser(), seen)).toList();
        return new JwtSettings(issuer, required, claimRules, username, groups, uid, extra, userRules);
    }

    private JwtSettings.Issuer issuer(ConfigNode given) {
        ConfigNode.Fields issuer = given.fields("url", "discoveryURL", "certificateAuthority", "audiences",
                "audienceMatchPolicy", "egressSelectorType");
        String url = url(issuer.at("url"), urls);
        issuer.at("url").require(!reserved.contains(url), "must not be a --service-account-issuer: " + url);
        String discovery = IssuerKeys.discovery(url);
        ConfigNode other = issuer.at("discoveryURL");
        if (!other.text().isEmpty()) {
            discovery = url(other, discoveryUrls);
            other.require(!withoutTrailingSlashes(other.text()).equals(withoutTrailingSlashes(url)),
                    "must be different from url");
        }
        Set<String> audiences = new HashSet<>();
        issuer.at("audiences").requiredItems().forEach(audience -> audience.uniqueText(audiences));
        String policy = issuer.at("audienceMatchPolicy").text();
        issuer.at("audienceMatchPolicy").require(policy.equals("MatchAny") || policy.isEmpty() && audiences.size() == 1,
                "must be MatchAny, or empty for a single audience");
        issuer.at("egressSelectorType").require(issuer.at("egressSelectorType").text().isEmpty(),
                "egress selectors are not supported");
        return new JwtSettings.Issuer(url, discovery, tls(issuer.at("certificateAuthority")), audiences, algorithms);
    }

    private static String withoutTrailingSlashes(String url) {
        int end = url.length();
        while (end > 0 && url.charAt(end - 1) == '/') {
            end--;
        }
        return url.substring(0, end);
    }

    private static String url(ConfigNode given, Set<String> seen) {
        URI url;
        try {
            url = new URI(given.requiredText());
        } catch (URISyntaxException e) {
            throw given.invalid("must be a URL: " + e.getReason());
        }
        given.require("https".equalsIgnoreCase(url.getScheme()), "must be an https URL");
        given.require(url.getRawAuthority() == null || !url.getRawAuthority().contains("@"),
                "must not contain a username or password");
        given.require(url.getRawQuery() == null || url.getRawQuery().isEmpty(), "must not contain a query");
        given.require(url.getRawFragment() == null || url.getRawFragment().isEmpty(), "must not contain a fragment");
        return given.uniqueText(seen);
    }

    private static SSLContext tls(ConfigNode authorities) {
        String pem = authorities.text();
        if (pem.isEmpty()) {
            return TrustedAuthorities.ofSystem().context(null);
        }
        try {
            return TrustedAuthorities.of(PemKeys.parseCertificates(pem)).context(null);
        } catch (GeneralSecurityException e) {
            throw authorities.invalid("must be certificates in PEM: " + e.getMessage());
        }
    }

    /** @param required receives the rules that require a claim to have a fixed value */
    private static List<JwtSettings.Rule> claimRules(ConfigNode rules, Map<String, String> required,
            Set<String> expressions) {
        List<JwtSettings.Rule> conditions = new ArrayList<>();
        Set<String> claims = new HashSet<>();
        for (ConfigNode item : rules.items()) {
            ConfigNode.Fields rule = item.fields("claim", "requiredValue", "expression", "message");
            boolean byClaim = !rule.at("claim").text().isEmpty();
            item.require(byClaim == rule.at("expression").text().isEmpty(), "requires either a claim or an expression");
            ConfigNode misplaced = rule.at(byClaim ? "message" : "requiredValue");
            misplaced.require(misplaced.text().isEmpty(), "is not allowed with " + (byClaim ? "claim" : "expression"));
            if (byClaim) {
                required.put(rule.at("claim").uniqueText(claims), rule.at("requiredValue").text());
            } else {
                conditions.add(rule(rule, CLAIMS, expressions));
            }
        }
        return conditions;
    }

    private static Map<String, ClaimMapping> extra(ConfigNode mappings, Set<String> expressions) {
        Map<String, ClaimMapping> extra = new LinkedHashMap<>();
        Set<String> keys = new HashSet<>();
        for (ConfigNode item : mappings.items()) {
            ConfigNode.Fields mapping = item.fields("key", "valueExpression");
            ConfigNode field = mapping.at("key");
            String key = field.uniqueText(keys);
            field.requireNone(Names.domainPrefixedPath(key));
            field.require(key.equals(key.toLowerCase(Locale.ROOT)), "must be lowercase");
            field.require(!RESERVED_KEY.matcher(key).matches(),
                    "k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes");
            ConfigNode value = mapping.at("valueExpression");
            extra.put(key, new ClaimMapping("", "", compile(value, CLAIMS, ExpressionResult.ANY)));
            expressions.add(value.text());
        }
        return extra;
    }

    private static ClaimMapping prefixed(ConfigNode.Fields given) {
        ConfigNode prefix = given.at("prefix");
        ClaimMapping mapping = mapping(given, prefix.text());
        prefix.require(mapping.expression() == null || !prefix.isSet(), "is not allowed with expression");
        prefix.require(mapping.claim().isEmpty() || prefix.isSet(), "is required with a claim, and may be empty");
        return mapping;
    }

    private static ClaimMapping mapping(ConfigNode.Fields given, String prefix) {
        String claim = given.at("claim").text();
        ConfigNode expression = given.at("expression");
        if (expression.text().isEmpty()) {
            return claim.isEmpty() ? ClaimMapping.NONE : new ClaimMapping(claim, prefix, null);
        }
        expression.require(claim.isEmpty(), "is not allowed with claim");
        return new ClaimMapping("", "", compile(expression, CLAIMS, ExpressionResult.ANY));
    }

    private static JwtSettings.Rule rule(ConfigNode.Fields rule, ExpressionScope scope, Set<String> seen) {
        String text = rule.at("expression").uniqueText(seen);
        String message = rule.at("message").text();
        return new JwtSettings.Rule(compile(rule.at("expression"), scope, ExpressionResult.CONDITION),
                message.isEmpty() ? "validation rule failed: " + text : message);
    }

    private static AdmissionExpression compile(ConfigNode given, ExpressionScope scope, ExpressionResult result) {
        AdmissionExpression expression = scope.compile(given.requiredText(), result);
        given.require(expression.error().isEmpty(), expression.error());
        return expression;
    }
}
