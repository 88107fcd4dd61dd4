package io.myriad.api.value;

/** An integer or a string, such as a port number or name, or a count or percentage. */
public sealed interface IntOrString {
    record Number(int value) implements IntOrString {
        @Override
        public String toString() {
            return Integer.toString(value);
        }
    }

    record Text(String value) implements IntOrString {
        @Override
        public String toString() {
            return value;
        }
    }

    /**
     * Returns the integer, or for a percentage string that share of {@code total}.
     *
     * @param roundUp whether to round a fraction up instead of down
     * @throws IllegalArgumentException with upstream's message if the string is not a percentage
     */
    default int scaled(int total, boolean roundUp) {
        return switch (this) {
            case Number number -> number.value;
            case Text text -> {
                long percent = percent(text.value);
                double share = percent * (double) total / 100;
                yield (int) (roundUp ? Math.ceil(share) : Math.floor(share));
            }
        };
    }

    private static int percent(String text) {
        if (!text.endsWith("%")) {
            throw new IllegalArgumentException(
                    "invalid value for IntOrString: invalid type: string is not a percentage");
        }
        try {
            return Integer.parseInt(text.substring(0, text.length() - 1));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("invalid value for IntOrString: invalid value \"" + text + '"',
                    e);
        }
    }
}
