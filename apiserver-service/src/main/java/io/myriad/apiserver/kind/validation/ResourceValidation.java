package io.myriad.apiserver.kind.validation;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;

/** Validates resource requests and limits. */
public final class ResourceValidation {
    private static final Set<String> OF_CONTAINERS = Set.of("cpu", "memory", "ephemeral-storage");
    private static final String HUGE_PAGES = "hugepages-";

    private ResourceValidation() {}

    public static void container(Check resources, Set<String> claims) {
        if (resources.present()) {
            requirements(resources, claims, ResourceValidation::name);
        }
    }

    /** @param naming validates a resource name; errors are reported at the path of its quantity */
    public static void requirements(Check resources, Set<String> claims, BiConsumer<Check, String> naming) {
        for (String list : new String[]{"limits", "requests"}) {
            amounts(resources.at(list), naming);
        }
        requestsWithinLimits(resources);
        hugePages(resources);
        claims(resources.at("claims"), claims);
    }

    /** Validates a list of container resources. */
    public static void amounts(Check amounts) {
        amounts(amounts, ResourceValidation::name);
    }

    private static void amounts(Check amounts, BiConsumer<Check, String> naming) {
        amounts.entries((name, quantity) -> {
            naming.accept(quantity, name);
            amount(quantity.fresh(), name);
            if (name.startsWith(HUGE_PAGES) && !isMultiple(Check.quantity(quantity.value()), name)) {
                quantity.fresh().invalid("must be a multiple of the page size");
            }
        });
    }

    /**
     * Validates a container's {@code resources.claims}, each of which refers to a whole claim or one request.
     *
     * @param known the names of the pod's claims
     */
    static void claims(Check claims, Set<String> known) {
        Set<String> whole = new HashSet<>();
        Set<String> parts = new HashSet<>();
        claims.items(claim -> {
            String name = claim.at("name").text();
            String request = claim.at("request").text();
            if (name.isEmpty()) {
                claim.add(FieldError.required(claim.path(), ""));
                return;
            }
            boolean again = whole.contains(name);
            if (!again && request.isEmpty()) {
                again = parts.stream().anyMatch(part -> part.startsWith(name + "/"));
                whole.add(name);
            } else if (!again) {
                claim.at("request").named(Names::dns1123Label);
                again = !parts.add(name + "/" + request);
            }
            if (again) {
                claim.fresh().add(FieldError.duplicate(claim.path(), name));
            }
            if (!known.contains(name)) {
                claim.fresh().add(FieldError.notFound(claim.path(), name));
            }
        });
    }

    /** Validates a container resource name. */
    public static void name(Check quantity, String name) {
        List<String> problems = Names.qualifiedName(name);
        problems.forEach(message -> quantity.invalidKey(name, message));
        if (name.indexOf('/') < 0 && !OF_CONTAINERS.contains(name) && !name.startsWith(HUGE_PAGES)) {
            if (problems.isEmpty() && !isStandard(name)) {
                quantity.invalidKey(name, "must be a standard resource type or fully qualified");
            }
            quantity.invalidKey(name, "must be a standard resource for containers");
        } else if (!problems.isEmpty() && isExtended(name)) {
            quantity.invalidKey(name, "doesn't follow extended resource name standard");
        }
    }

    /** Validates a resource name that need not be a container resource. */
    public static void anyName(Check quantity, String name) {
        List<String> problems = Names.qualifiedName(name);
        problems.forEach(message -> quantity.fresh().invalidKey(name, message));
        if (problems.isEmpty() && name.indexOf('/') < 0 && !OF_CONTAINERS.contains(name) && !isStandard(name)
                && !QuotaResources.isStandard(name)) {
            quantity.fresh().invalidKey(name, "must be a standard resource type or fully qualified");
        }
    }

    private static boolean isStandard(String name) {
        return Set.of("storage", "pods", "services", "secrets", "configmaps", "persistentvolumeclaims",
                "resourcequotas", "replicationcontrollers", "services.nodeports", "services.loadbalancers")
                .contains(name);
    }

    /** Validates a resource quantity; those of extended resources must be integers. */
    public static void amount(Check place, String name) {
        Check check = place.fresh().quantity();
        Quantity quantity = check.parsed();
        boolean whole = isExtended(name) || isStandard(name) && !name.equals("storage");
        if (whole && quantity != null && quantity.milliValue() % 1000 != 0 && Names.qualifiedName(name).isEmpty()) {
            check.fresh().invalid("must be an integer");
        }
    }

    private static boolean isMultiple(Quantity quantity, String pages) {
        try {
            Quantity size = Quantity.parse(pages.substring(HUGE_PAGES.length()));
            return size.signum() > 0 && isWhole(size) && quantity.value() % size.value() == 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Whether this is an extended resource name, whose quantities are integers and cannot be overcommitted. */
    public static boolean isExtended(String name) {
        int slash = name.indexOf('/');
        return slash > 0 && !name.substring(0, slash).endsWith("kubernetes.io") && !name.startsWith("requests.");
    }

    static void requestsWithinLimits(Check resources) {
        Check requests = resources.at("requests");
        Check limits = resources.at("limits");
        requests.entries((name, request) -> {
            Quantity wanted = request.parsed();
            Quantity limit = limits.key(name).parsed();
            boolean whole = isExtended(name) || name.startsWith(HUGE_PAGES);
            if (wanted == null || limit == null) {
                if (whole && wanted != null) {
                    limits.fresh().add(FieldError.required(limits.path(),
                            "Limit must be set for non overcommitable resources"));
                }
            } else if (whole && wanted.compareTo(limit) != 0) {
                requests.fresh().invalidKey(wanted.toString(), "must be equal to " + name + " limit of " + limit);
            } else if (wanted.compareTo(limit) > 0) {
                requests.fresh().invalidKey(wanted.toString(),
                        "must be less than or equal to " + name + " limit of " + limit);
            }
        });
    }

    private static void hugePages(Check resources) {
        boolean pages = false;
        boolean others = false;
        for (String list : new String[]{"limits", "requests"}) {
            for (String name : resources.at(list).value().propertyNames()) {
                pages |= name.startsWith(HUGE_PAGES);
                others |= name.equals("cpu") || name.equals("memory");
            }
        }
        if (pages && !others) {
            resources.forbidden("HugePages require cpu or memory");
        }
    }

    /** Whether a quantity is a whole number. */
    public static boolean isWhole(Quantity quantity) {
        return quantity.amount().remainder(BigDecimal.ONE).signum() == 0;
    }
}
