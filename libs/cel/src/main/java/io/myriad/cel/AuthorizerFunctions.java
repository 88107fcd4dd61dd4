package io.myriad.cel;

import java.util.List;
import java.util.Map;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;

/**
 * The {@code authorizer} variable, with which expressions check the permissions of the requesting user or of a
 * service account: {@code authorizer.group("apps").resource("deployments").namespace("a").check("create").allowed()}
 */
public final class AuthorizerFunctions {
    public static final CelType AUTHORIZER = OpaqueType.create("kubernetes.authorization.Authorizer");
    public static final CelType RESOURCE_CHECK = OpaqueType.create("kubernetes.authorization.ResourceCheck");
    private static final CelType PATH_CHECK = OpaqueType.create("kubernetes.authorization.PathCheck");
    private static final CelType GROUP_CHECK = OpaqueType.create("kubernetes.authorization.GroupCheck");
    private static final CelType DECISION = OpaqueType.create("kubernetes.authorization.Decision");
    private static final FunctionTable TABLE = table();

    private record PathCheck(CelAuthorizer access, String path) {}

    private record GroupCheck(CelAuthorizer access, String group) {}

    private record ResourceCheck(CelAuthorizer access, String group, String resource, String subresource,
            String namespace,
            String name, String fieldSelector, String labelSelector) {
        CelAuthorizer.Decision check(String verb, String path) {
            return access.check(
                    new CelAuthorizer.Attributes(verb, group, resource, subresource, namespace, name, fieldSelector,
                            labelSelector,
                            path));
        }
    }

    private AuthorizerFunctions() {}

    /** Creates the variables {@code authorizer} and {@code authorizer.requestResource}. */
    public static Map<String, Object> variables(CelAuthorizer access, String group, String resource, String subresource,
            String namespace, String name) {
        return Map.of("authorizer", access, "authorizer.requestResource",
                new ResourceCheck(access, group, resource, subresource, namespace, name, "", ""));
    }

    static List<CelFunctionDecl> declarations() {
        return TABLE.declarations();
    }

    static List<CelFunctionBinding> bindings() {
        return TABLE.bindings();
    }

    private static FunctionTable table() {
        FunctionTable table = new FunctionTable();
        List<Class<?>> access = List.of(CelAuthorizer.class, String.class);
        List<CelType> accessText = List.of(AUTHORIZER, SimpleType.STRING);
        table.add("path", true, PATH_CHECK, accessText, access,
                given -> new PathCheck((CelAuthorizer) given[0], (String) given[1]));
        table.add("group", true, GROUP_CHECK, accessText, access,
                given -> new GroupCheck((CelAuthorizer) given[0], (String) given[1]));
        table.add("serviceAccount", true, AUTHORIZER, List.of(AUTHORIZER, SimpleType.STRING, SimpleType.STRING),
                List.of(CelAuthorizer.class, String.class, String.class),
                given -> ((CelAuthorizer) given[0]).ofServiceAccount((String) given[1], (String) given[2]));
        table.add("resource", true, RESOURCE_CHECK, List.of(GROUP_CHECK, SimpleType.STRING),
                List.of(GroupCheck.class, String.class), given -> {
                    GroupCheck check = (GroupCheck) given[0];
                    return new ResourceCheck(check.access, check.group, (String) given[1], "", "", "", "", "");
                });
        resourceChecks(table);
        decisions(table);
        return table;
    }

    private static void resourceChecks(FunctionTable table) {
        List<CelType> types = List.of(RESOURCE_CHECK, SimpleType.STRING);
        List<Class<?>> classes = List.of(ResourceCheck.class, String.class);
        table.add("subresource", true, RESOURCE_CHECK, types, classes, given -> {
            ResourceCheck of = (ResourceCheck) given[0];
            return new ResourceCheck(of.access, of.group, of.resource, (String) given[1], of.namespace, of.name,
                    of.fieldSelector, of.labelSelector);
        });
        table.add("namespace", true, RESOURCE_CHECK, types, classes, given -> {
            ResourceCheck of = (ResourceCheck) given[0];
            return new ResourceCheck(of.access, of.group, of.resource, of.subresource, (String) given[1], of.name,
                    of.fieldSelector, of.labelSelector);
        });
        table.add("name", true, RESOURCE_CHECK, types, classes, given -> {
            ResourceCheck of = (ResourceCheck) given[0];
            return new ResourceCheck(of.access, of.group, of.resource, of.subresource, of.namespace,
                    (String) given[1], of.fieldSelector, of.labelSelector);
        });
        table.add("fieldSelector", true, RESOURCE_CHECK, types, classes, given -> {
            ResourceCheck of = (ResourceCheck) given[0];
            return new ResourceCheck(of.access, of.group, of.resource, of.subresource, of.namespace, of.name,
                    (String) given[1], of.labelSelector);
        });
        table.add("labelSelector", true, RESOURCE_CHECK, types, classes, given -> {
            ResourceCheck of = (ResourceCheck) given[0];
            return new ResourceCheck(of.access, of.group, of.resource, of.subresource, of.namespace, of.name,
                    of.fieldSelector, (String) given[1]);
        });
        table.add("check", true, DECISION, types, classes, given -> {
            ResourceCheck of = (ResourceCheck) given[0];
            return of.check((String) given[1], "");
        });
        table.add("check", true, DECISION, List.of(PATH_CHECK, SimpleType.STRING),
                List.of(PathCheck.class, String.class), given -> {
                    PathCheck of = (PathCheck) given[0];
                    return new ResourceCheck(of.access, "", "", "", "", "", "", "").check((String) given[1], of.path);
                });
    }

    private static void decisions(FunctionTable table) {
        List<CelType> type = List.of(DECISION);
        List<Class<?>> decision = List.of(CelAuthorizer.Decision.class);
        table.add("allowed", true, SimpleType.BOOL, type, decision,
                given -> ((CelAuthorizer.Decision) given[0]).allowed());
        table.add("reason", true, SimpleType.STRING, type, decision,
                given -> ((CelAuthorizer.Decision) given[0]).reason());
        table.add("errored", true, SimpleType.BOOL, type, decision,
                given -> !((CelAuthorizer.Decision) given[0]).error().isEmpty());
        table.add("error", true, SimpleType.STRING, type, decision,
                given -> ((CelAuthorizer.Decision) given[0]).error());
    }
}
