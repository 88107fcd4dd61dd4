package io.myriad.starter.actuator;

import java.util.regex.Pattern;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/**
 * Masks values in the endpoints {@code env} and {@code configprops}. Only the settings of the service and of Spring
 * Boot are shown, since any other variable or system property may be a secret; credentials among them are masked too.
 */
final class SecretMasking implements SanitizingFunction {
    private static final Pattern SETTING = Pattern
            .compile("(myriad|etcd|management|logging|server|spring[._](application[._]name|profiles|main))([._].*)?");
    private static final Pattern CREDENTIAL = Pattern
            .compile(".*((password|secret|key|token|credentials?|value[-_]?store)(\\[\\d+])?|(headers|jvm_flags).*)");
    private static final Pattern URL_WITH_USER = Pattern.compile("://.*@");

    @Override
    public SanitizableData apply(SanitizableData data) {
        String name = data.getLowerCaseKey();
        String value = String.valueOf(data.getValue());
        boolean shown = SETTING.matcher(name).matches()
                && (value.isEmpty() || !CREDENTIAL.matcher(name).matches()) && !URL_WITH_USER.matcher(value).find();
        return shown ? data : data.withSanitizedValue();
    }
}
