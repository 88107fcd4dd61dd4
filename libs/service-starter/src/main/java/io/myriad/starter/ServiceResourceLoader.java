package io.myriad.starter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Objects;

import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.Resource;
import org.springframework.core.io.UrlResource;

/**
 * Selects the {@code application.yaml} of the service that is starting. With {@code create cluster --separate}, all
 * services share one class path and one startup cache, and the first file on it would be another service's.
 */
final class ServiceResourceLoader extends DefaultResourceLoader {
    private static final String FILE = "application.yaml";
    private static final String TABLE = "flags.txt";

    private final Class<?> flags;

    /** @param flags a class beside the service's flag table */
    ServiceResourceLoader(Class<?> flags) {
        super(flags.getClassLoader());
        this.flags = flags;
    }

    @Override
    public Resource getResource(String location) {
        if (!location.equals("classpath:/" + FILE)) {
            return super.getResource(location);
        }
        String table = Objects.requireNonNull(flags.getResource(TABLE)).toString();
        String root = table.substring(0, table.length() - (flags.getPackageName() + "/" + TABLE).length());
        try {
            for (URL candidate : Collections.list(flags.getClassLoader().getResources(FILE))) {
                if (candidate.toString().equals(root + FILE)) {
                    return new UrlResource(candidate);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return super.getResource(location);
    }
}
