package io.myriad.cel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;

import io.myriad.api.custom.Formats;
import io.myriad.api.value.Names;

/**
 * A named string format. {@code format.dns1123Label().validate(self.name)} returns an optional list of errors, which is
 * empty for a valid string.
 *
 * @param patternLength the length of an equivalent regular expression, which determines the cost of a check
 */
record NamedFormat(String name, int patternLength, Function<String, List<String>> errors) {
    private static final CelType TYPE = FunctionTable.type("kubernetes.NamedFormat");
    private static final Map<String, NamedFormat> ALL = all();

    private static Map<String, NamedFormat> all() {
        Map<String, NamedFormat> all = new LinkedHashMap<>();
        names(all, "dns1123Label", 30, Names::dns1123Label);
        names(all, "dns1123Subdomain", 60, Names::dns1123Subdomain);
        names(all, "dns1035Label", 30, Names::dns1035Label);
        add(all, "qualifiedName", 60, Names::qualifiedName);
        add(all, "labelValue", 40, Names::labelValue);
        schema(all, "uri", 1103, "invalid URI for request");
        schema(all, "uuid", 70, "does not match the UUID format");
        schema(all, "byte", 84, "invalid base64");
        schema(all, "date", 71, "invalid date");
        schema(all, "datetime", 71, "invalid datetime");
        return all;
    }

    /** Registers a name format and its prefix variant for {@code generateName}. */
    private static void names(Map<String, NamedFormat> all, String name, int patternLength,
            Function<String, List<String>> errors) {
        add(all, name, patternLength, errors);
        add(all, name + "Prefix", patternLength, text -> errors.apply(Names.maskTrailingHyphen(text)));
    }

    private static void schema(Map<String, NamedFormat> all, String name, int patternLength, String error) {
        add(all, name, patternLength, text -> Formats.matches(name, text) ? List.of() : List.of(error));
    }

    private static void add(Map<String, NamedFormat> all, String name, int patternLength,
            Function<String, List<String>> errors) {
        all.put(name, new NamedFormat(name, patternLength, errors));
    }

    static void addTo(FunctionTable table) {
        ALL.forEach((name, format) -> table.add("format." + name, false, TYPE, List.of(), List.of(), given -> format));
        table.add("format.named", false, OptionalType.create(TYPE), List.of(SimpleType.STRING), List.of(String.class),
                given -> Optional.ofNullable(ALL.get((String) given[0])));
        table.add("validate", true, OptionalType.create(ListType.create(SimpleType.STRING)),
                List.of(TYPE, SimpleType.STRING), List.of(NamedFormat.class, String.class), given -> {
                    List<String> errors = ((NamedFormat) given[0]).errors.apply((String) given[1]);
                    return errors.isEmpty() ? Optional.empty() : Optional.of(errors);
                });
    }
}
