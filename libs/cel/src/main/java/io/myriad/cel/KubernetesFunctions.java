package io.myriad.cel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.google.re2j.Matcher;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;

import io.myriad.api.value.Quantity;
import io.myriad.api.value.Url;

/** The CEL functions that Kubernetes adds: lists, strings, URLs, and quantities. */
final class KubernetesFunctions {
    static final CelType QUANTITY = OpaqueType.create("kubernetes.Quantity");
    private static final CelType URL = OpaqueType.create("kubernetes.URL");
    private static final TypeParamType ELEMENT = TypeParamType.create("T");
    private static final CelType LIST = ListType.create(ELEMENT);
    private static final List<Class<?>> TEXT = List.of(String.class);
    private static final FunctionTable TABLE = table();

    private KubernetesFunctions() {}

    static List<CelFunctionDecl> declarations() {
        return TABLE.declarations();
    }

    static List<CelFunctionBinding> bindings() {
        return TABLE.bindings();
    }

    private static FunctionTable table() {
        FunctionTable table = new FunctionTable();
        lists(table);
        texts(table);
        urls(table);
        quantities(table);
        NetworkFunctions.addTo(table);
        GrowingFunctions.addTo(table);
        SortBy.addTo(table);
        SemanticVersion.addTo(table);
        NamedFormat.addTo(table);
        return table;
    }

    private static void lists(FunctionTable table) {
        List<CelType> one = List.of(LIST);
        List<Class<?>> list = List.of(List.class);
        table.add("isSorted", true, SimpleType.BOOL, one, list, arguments -> {
            List<?> values = (List<?>) arguments[0];
            for (int i = 1; i < values.size(); i++) {
                if (compare(values.get(i - 1), values.get(i)) > 0) {
                    return false;
                }
            }
            return true;
        });
        table.add("sum", true, ELEMENT, one, list, KubernetesFunctions::sum);
        table.add("min", true, ELEMENT, one, list, arguments -> extreme((List<?>) arguments[0], -1, "min"));
        table.add("max", true, ELEMENT, one, list, arguments -> extreme((List<?>) arguments[0], 1, "max"));
        List<CelType> two = List.of(LIST, ELEMENT);
        List<Class<?>> listAndAny = List.of(List.class, Object.class);
        table.add("indexOf", true, SimpleType.INT, two, listAndAny,
                arguments -> (long) ((List<?>) arguments[0]).indexOf(arguments[1]));
        table.add("lastIndexOf", true, SimpleType.INT, two, listAndAny,
                arguments -> (long) ((List<?>) arguments[0]).lastIndexOf(arguments[1]));
        table.add("includes", true, SimpleType.BOOL, List.of(SimpleType.DYN, SimpleType.DYN),
                List.of(Object.class, Object.class), arguments -> includes(arguments[0], arguments[1]));
    }

    private static boolean includes(Object target, Object value) {
        return target instanceof List<?> list ? list.contains(value) : target.equals(value);
    }

    private static Object sum(Object[] arguments) throws CelEvaluationException {
        long whole = 0;
        double fraction = 0;
        boolean isFraction = false;
        Duration time = null;
        for (Object value : (List<?>) arguments[0]) {
            switch (value) {
                case Long number -> whole = Math.addExact(whole, number);
                case Double number -> {
                    fraction += number;
                    isFraction = true;
                }
                case Duration duration -> time = time == null ? duration : time.plus(duration);
                default -> throw FunctionTable.failure("no such overload: sum", value);
            }
        }
        return time != null ? time : isFraction ? (Object) (fraction + whole) : (Object) whole;
    }

    private static Object extreme(List<?> values, int sign, String name) throws CelEvaluationException {
        if (values.isEmpty()) {
            throw FunctionTable.failure(name + " called on empty list");
        }
        Object best = values.getFirst();
        for (Object value : values) {
            if (compare(value, best) * sign > 0) {
                best = value;
            }
        }
        return best;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the type checker has verified that all elements have the same type
    static int compare(Object one, Object other) throws CelEvaluationException {
        if (one instanceof Comparable comparable && one.getClass() == other.getClass()) {
            return comparable.compareTo(other);
        }
        throw FunctionTable.failure("no such overload", one, other);
    }

    private static void texts(FunctionTable table) {
        List<Class<?>> two = List.of(String.class, String.class);
        List<CelType> twoTexts = List.of(SimpleType.STRING, SimpleType.STRING);
        table.add("find", true, SimpleType.STRING, twoTexts, two, arguments -> {
            Matcher matcher = matcher(arguments);
            return matcher.find() ? matcher.group() : "";
        });
        table.add("format", true, SimpleType.STRING, List.of(SimpleType.STRING, ListType.create(SimpleType.DYN)),
                List.of(String.class, List.class),
                arguments -> StringFormat.format((String) arguments[0], (List<?>) arguments[1]));
        table.add("findAll", true, ListType.create(SimpleType.STRING), twoTexts, two,
                arguments -> findAll(arguments, Long.MAX_VALUE));
        table.add("findAll", true, ListType.create(SimpleType.STRING),
                List.of(SimpleType.STRING, SimpleType.STRING, SimpleType.INT),
                List.of(String.class, String.class, Long.class),
                arguments -> findAll(arguments, (Long) arguments[2] < 0 ? Long.MAX_VALUE : (Long) arguments[2]));
    }

    private static Matcher matcher(Object[] arguments) throws CelEvaluationException {
        try {
            return WorkTracker.CURRENT.get().matcher((String) arguments[1], (String) arguments[0]);
        } catch (IllegalArgumentException e) {
            throw FunctionTable.failure("Illegal regex: " + e.getMessage());
        }
    }

    private static List<String> findAll(Object[] arguments, long limit) throws CelEvaluationException {
        List<String> found = new ArrayList<>();
        Matcher matcher = matcher(arguments);
        while (found.size() < limit && matcher.find()) {
            WorkTracker.CURRENT.get().spend(WorkTracker.STEPS_PER_SUBSTRING);
            found.add(matcher.group());
        }
        return found;
    }

    private static void urls(FunctionTable table) {
        List<CelType> text = List.of(SimpleType.STRING);
        table.add("url", false, URL, text, TEXT, arguments -> url((String) arguments[0]));
        table.add("isURL", false, SimpleType.BOOL, text, TEXT,
                arguments -> FunctionTable.succeeds(() -> url((String) arguments[0])));
        part(table, "getScheme", Url::scheme);
        part(table, "getHost", Url::host);
        part(table, "getHostname", Url::hostname);
        part(table, "getPort", Url::port);
        part(table, "getEscapedPath", Url::escapedPath);
        table.add("getQuery", true, MapType.create(SimpleType.STRING, ListType.create(SimpleType.STRING)),
                List.of(URL), List.of(Url.class), arguments -> query((Url) arguments[0]));
    }

    private interface UrlPart {
        String of(Url url);
    }

    private static void part(FunctionTable table, String name, UrlPart part) {
        table.add(name, true, SimpleType.STRING, List.of(URL), List.of(Url.class),
                arguments -> part.of((Url) arguments[0]));
    }

    private static Url url(String text) throws CelEvaluationException {
        Url url = Url.parseTarget(text);
        if (url == null) {
            throw FunctionTable.failure("URL parse error during conversion from string: " + text);
        }
        return url;
    }

    /** Parses the query parameters. As in upstream, malformed ones are skipped. */
    private static Map<String, List<String>> query(Url url) {
        Map<String, List<String>> query = new LinkedHashMap<>();
        for (String pair : url.query().split("&")) {
            int equals = pair.indexOf('=');
            String name = Url.unescape(equals < 0 ? pair : pair.substring(0, equals), true);
            String value = Url.unescape(equals < 0 ? "" : pair.substring(equals + 1), true);
            if (!pair.isEmpty() && pair.indexOf(';') < 0 && name != null && value != null) {
                query.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
            }
        }
        return query;
    }

    private static void quantities(FunctionTable table) {
        List<CelType> text = List.of(SimpleType.STRING);
        List<CelType> one = List.of(QUANTITY);
        List<Class<?>> quantity = List.of(Quantity.class);
        table.add("quantity", false, QUANTITY, text, TEXT, arguments -> quantity((String) arguments[0]));
        table.add("isQuantity", false, SimpleType.BOOL, text, TEXT,
                arguments -> FunctionTable.succeeds(() -> quantity((String) arguments[0])));
        table.add("sign", false, SimpleType.INT, one, quantity,
                arguments -> (long) ((Quantity) arguments[0]).signum());
        table.add("isInteger", true, SimpleType.BOOL, one, quantity,
                arguments -> FunctionTable.succeeds(() -> integer((Quantity) arguments[0])));
        table.add("asInteger", true, SimpleType.INT, one, quantity,
                arguments -> integer((Quantity) arguments[0]));
        table.add("asApproximateFloat", true, SimpleType.DOUBLE, one, quantity,
                arguments -> ((Quantity) arguments[0]).amount().doubleValue());
        List<CelType> two = List.of(QUANTITY, QUANTITY);
        List<Class<?>> both = List.of(Quantity.class, Quantity.class);
        table.add("isGreaterThan", true, SimpleType.BOOL, two, both, arguments -> compared(arguments) > 0);
        table.add("isLessThan", true, SimpleType.BOOL, two, both, arguments -> compared(arguments) < 0);
        table.add("compareTo", true, SimpleType.INT, two, both, arguments -> (long) compared(arguments));
        table.add("add", true, QUANTITY, two, both,
                arguments -> ((Quantity) arguments[0]).plus((Quantity) arguments[1]));
        table.add("sub", true, QUANTITY, two, both,
                arguments -> ((Quantity) arguments[0]).minus((Quantity) arguments[1]));
        List<Class<?>> withNumber = List.of(Quantity.class, Long.class);
        table.add("add", true, QUANTITY, List.of(QUANTITY, SimpleType.INT), withNumber,
                arguments -> ((Quantity) arguments[0]).plus(whole(arguments[1])));
        table.add("sub", true, QUANTITY, List.of(QUANTITY, SimpleType.INT), withNumber,
                arguments -> ((Quantity) arguments[0]).minus(whole(arguments[1])));
    }

    private static long integer(Quantity quantity) throws CelEvaluationException {
        try {
            return quantity.amount().longValueExact();
        } catch (ArithmeticException e) {
            throw FunctionTable.failure("cannot convert value to integer");
        }
    }

    private static int compared(Object[] arguments) {
        return Integer.signum(((Quantity) arguments[0]).compareTo((Quantity) arguments[1]));
    }

    private static Quantity whole(Object number) {
        return Quantity.of((Long) Objects.requireNonNull(number), Quantity.Format.DECIMAL_SI);
    }

    private static Quantity quantity(String text) throws CelEvaluationException {
        try {
            return Quantity.parse(text);
        } catch (IllegalArgumentException e) {
            throw FunctionTable.failure(String.valueOf(e.getMessage()));
        }
    }
}
