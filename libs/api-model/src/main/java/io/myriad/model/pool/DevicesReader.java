package io.myriad.model.pool;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.nodes.Tag;

import io.myriad.api.value.Names;

/** Reads the devices of a pool, and rejects whatever the API server would reject in their ResourceSlices. */
final class DevicesReader {
    /** Maximum number of devices of one node. */
    private static final int DEVICES_MAX = 1_024;
    private static final int KINDS_MAX = 32;
    /** The API's limit on the attributes and capacities of a device together. */
    private static final int ATTRIBUTES_MAX = 32;
    private static final int DRIVER_LENGTH_MAX = 63;
    private static final int IDENTIFIER_LENGTH_MAX = 32;
    private static final int VALUE_LENGTH_MAX = 64;
    private static final String NUMBER = "(0|[1-9][0-9]*)";
    private static final String PRE_RELEASE = "(" + NUMBER + "|[0-9]*[a-zA-Z-][0-9a-zA-Z-]*)";
    private static final Pattern SEMANTIC_VERSION = Pattern.compile(NUMBER + "(\\." + NUMBER + "){2}(-" + PRE_RELEASE
            + "(\\." + PRE_RELEASE + ")*)?(\\+[0-9a-zA-Z-]+(\\.[0-9a-zA-Z-]+)*)?");

    private DevicesReader() {}

    static List<Devices> read(Field field) {
        List<Devices> all = new ArrayList<>();
        for (Field item : field.items(KINDS_MAX)) {
            Devices devices = devices(item);
            if (all.stream()
                    .anyMatch(
                            other -> other.driver().equals(devices.driver()) && other.name().equals(devices.name()))) {
                throw item.invalid("other devices of this driver are named '" + devices.name() + "' too; set name");
            }
            all.add(devices);
        }
        if (all.stream().mapToInt(Devices::count).sum() > DEVICES_MAX) {
            throw field.invalid("a node can have at most " + DEVICES_MAX + " devices");
        }
        return List.copyOf(all);
    }

    private static Devices devices(Field item) {
        Function<String, Field> fields = item.fields("driver", "name", "count", "attributes", "capacity");
        String driver = fields.apply("driver").text(DevicesReader::driverProblems);
        Field nameField = fields.apply("name");
        String name = nameField.isAbsent() ? driver.replaceFirst("\\..*", "") : nameField.text();
        nameField.check(name, Names.dns1123Label(name + "-" + DEVICES_MAX));
        Map<String, Devices.Attribute> attributes = new TreeMap<>();
        fields.apply("attributes").entries(ATTRIBUTES_MAX)
                .forEach((key, value) -> attributes.put(qualifiedName(key, value), attribute(value)));
        Map<String, String> capacity = new TreeMap<>();
        fields.apply("capacity").entries(ATTRIBUTES_MAX).forEach(
                (key, value) -> capacity.put(qualifiedName(key, value),
                        PoolReader.quantity(value, "a quantity such as 8 or 80Gi").canonical()));
        if (attributes.size() + capacity.size() > ATTRIBUTES_MAX) {
            throw item.invalid("has more than " + ATTRIBUTES_MAX + " attributes and capacities together");
        }
        return new Devices(driver, name, fields.apply("count").number(1, DEVICES_MAX), attributes, capacity);
    }

    private static List<String> driverProblems(String driver) {
        return driver.length() > DRIVER_LENGTH_MAX
                ? List.of("must be at most " + DRIVER_LENGTH_MAX + " characters")
                : Names.dns1123Subdomain(driver);
    }

    /** Checks the name of an attribute or capacity: an identifier with an optional domain. */
    private static String qualifiedName(String name, Field field) {
        int slash = name.indexOf('/');
        if (slash >= 0) {
            field.check(name, driverProblems(name.substring(0, slash)));
        }
        String identifier = name.substring(slash + 1);
        return field.check(name,
                identifier.length() <= IDENTIFIER_LENGTH_MAX && Names.cIdentifier(identifier).isEmpty(),
                "must be at most " + IDENTIFIER_LENGTH_MAX
                        + " letters, digits and '_', after an optional domain and '/'");
    }

    /** Reads a scalar, whose type follows from its spelling, or a mapping from the type to the value. */
    private static Devices.Attribute attribute(Field field) {
        if (field.isScalar()) {
            boolean isBoolean = field.is(Tag.BOOL) && field.text().matches("(?i)true|false");
            boolean isInteger = field.is(Tag.INT) && field.text().matches("-?" + NUMBER);
            return attribute(isInteger ? "int" : isBoolean ? "bool" : "string", field);
        }
        List<String> types = List.of("int", "bool", "string", "version");
        Function<String, Field> fields = field.fields(types.toArray(String[]::new));
        List<String> given = types.stream().filter(type -> !fields.apply(type).isAbsent()).toList();
        if (given.size() != 1) {
            throw field.invalid("must be a value, or have exactly one of " + String.join(", ", types));
        }
        return attribute(given.getFirst(), fields.apply(given.getFirst()));
    }

    private static Devices.Attribute attribute(String type, Field field) {
        String text = field.check(field.text(),
                Names.utf8Length(field.text()) <= VALUE_LENGTH_MAX
                        && field.text().chars().noneMatch(Character::isISOControl),
                "must be at most " + VALUE_LENGTH_MAX + " bytes, without control characters");
        Object value = switch (type) {
            case "int" -> Long.valueOf(field.check(text, text.matches("-?[0-9]{1,18}"), "must be an integer"));
            case "bool" -> Boolean.valueOf(field.check(text,
                    List.of("true", "false").contains(text.toLowerCase(Locale.ROOT)), "must be true or false"));
            case "version" -> field.check(text, SEMANTIC_VERSION.matcher(text).matches(),
                    "must be a semantic version such as 1.2.0");
            default -> text;
        };
        return new Devices.Attribute(type, value);
    }
}
