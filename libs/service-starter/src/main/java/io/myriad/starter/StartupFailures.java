package io.myriad.starter;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.boot.context.config.ConfigDataException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.Ordered;
import org.springframework.core.convert.ConversionException;
import org.yaml.snakeyaml.error.YAMLException;

import io.myriad.files.UrlPasswords;

/**
 * Describes why a service failed to start. As Spring Boot's first exception reporter, it suppresses the stack trace of
 * failures that the user's input explains.
 */
public final class StartupFailures implements SpringBootExceptionReporter, Ordered {
    @Override
    public boolean reportException(Throwable failure) {
        return isUserError(cause(failure));
    }

    @Override
    public int getOrder() { return HIGHEST_PRECEDENCE; }

    /** Returns one line for the user, without the passwords of URLs. */
    public static String describe(Throwable failure) {
        return UrlPasswords.mask(message(failure));
    }

    private static String message(Throwable failure) {
        Throwable cause = cause(failure);
        String message = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        if (cause instanceof PortInUseException inUse) {
            return "--management-port: port " + inUse.getPort() + " is in use";
        }
        if (cause instanceof BindException bind && bind.getProperty() != null) {
            ConfigurationProperty property = bind.getProperty();
            return "invalid value \"" + property.getValue() + "\" for " + property.getName() + ": a value of type "
                    + bind.getTarget().getType().toClass().getSimpleName() + " is expected";
        }
        String line = message.strip().replaceAll("\\s*\\R\\s*", " ");
        if (cause instanceof YAMLException) {
            return "invalid application.yaml: " + line;
        }
        return cause instanceof NoSuchFileException ? line + ": no such file" : line;
    }

    /** Returns the outermost cause that is about the user's input, or else the root cause. */
    static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !isInputError(cause)) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Whether {@link #describe} says all that the user needs. A programming error needs its stack trace too. */
    static boolean isUserError(Throwable cause) {
        return isInputError(cause) || cause.getClass().getName().startsWith("io.myriad.");
    }

    private static boolean isInputError(Throwable cause) {
        return cause instanceof IllegalArgumentException || cause instanceof IOException
                || cause instanceof PortInUseException || cause instanceof YAMLException
                || cause instanceof ConfigDataException
                || (cause instanceof BindException && cause.getCause() instanceof ConversionException);
    }
}
