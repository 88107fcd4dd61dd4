package io.myriad.controller;

import java.io.IOException;
import java.security.PrivateKey;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.control.client.Discovery;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.properties.ConcurrencyProperties;

/**
 * Describes a controller, like kube-controller-manager's ControllerDescriptor.
 *
 * @param name its canonical upstream name, used in flags, logs and metrics
 * @param alias its former name, which {@code --controllers} also accepts
 * @param role the ClusterRole with its permissions
 * @param constructor creates the controller
 * @param byDefault whether {@code *} enables it
 */
record ControllerDescriptor(String name, String alias, String role, Constructor constructor, boolean byDefault) {
    ControllerDescriptor(String name, String alias, String role, Constructor constructor) {
        this(name, alias, role, constructor, true);
    }

    /** Returns a copy that is disabled by default: {@code *} does not enable it. */
    ControllerDescriptor onlyByName() {
        return new ControllerDescriptor(name, alias, role, constructor, false);
    }

    /** Creates a controller. */
    interface Constructor {
        /**
         * Creates the controller. Returns null if the options disable it.
         *
         * @throws IOException if a file cannot be used; the message names it
         */
        @Nullable
        Controller create(Inputs inputs) throws IOException;
    }

    /**
     * The dependencies that are available to controller constructors.
     *
     * @param context the context, with the controller's name
     * @param authorities the root CA certificates for pods, in PEM format
     * @param accountKey the key that signs service account tokens, or null if none are signed
     */
    record Inputs(ControllerOptions options, ControllerContext context, Discovery discovery, String authorities,
            @Nullable PrivateKey accountKey) {
        Inputs named(String name) {
            return new Inputs(options, context.named(name), discovery, authorities, accountKey);
        }

        ConcurrencyProperties workers() {
            return options.concurrency();
        }
    }

    /** Whether a list as in {@code --controllers} enables this controller: by name, or by {@code *} unless excluded. */
    boolean enabled(List<String> wanted) {
        boolean all = false;
        for (String one : wanted) {
            if (isCalled(one)) {
                return true;
            }
            if (one.startsWith("-") && isCalled(one.substring(1))) {
                return false;
            }
            all |= byDefault && one.equals("*");
        }
        return all;
    }

    boolean isCalled(String nameOrAlias) {
        return name.equals(nameOrAlias) || alias.equals(nameOrAlias);
    }
}
