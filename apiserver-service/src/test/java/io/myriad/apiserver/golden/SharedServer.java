package io.myriad.apiserver.golden;

import java.io.IOException;
import java.security.GeneralSecurityException;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives parameters of type {@link GoldenServer} one server with the default flags, which JUnit closes after the last test
 * of the JVM. A class that uses it has its own namespaces and names, and changes nothing that applies to the requests of
 * others, such as admission policies.
 */
final class SharedServer implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == GoldenServer.class;
    }

    @Override
    public GoldenServer resolveParameter(ParameterContext parameter, ExtensionContext context) {
        // The root context would not do: with several JVMs, Surefire gives each class its own.
        return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(GoldenServer.class, _ -> start(), GoldenServer.class);
    }

    private static GoldenServer start() {
        try {
            return GoldenServer.start();
        } catch (IOException | GeneralSecurityException e) {
            throw new ParameterResolutionException("failed to start the shared server", e);
        }
    }
}
