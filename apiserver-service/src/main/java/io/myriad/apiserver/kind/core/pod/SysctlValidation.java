package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

import io.myriad.apiserver.kind.validation.Check;

/** Validates the kernel parameters (sysctls) of pods. */
final class SysctlValidation {
    private static final int NAME_LIMIT = 253;
    private static final Pattern NAME = Pattern.compile(
            "([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?");
    private static final Pattern OF_IPC = Pattern
            .compile(
                    "kernel\\.(sem|shm|shmall|shmmax|shmmni|shm_rmid_forced|msg|msgmax|msgmnb|msgmni)|fs\\.mqueue\\..*");

    private SysctlValidation() {}

    static void validate(Check controls, Check spec) {
        Set<String> names = new HashSet<>();
        controls.items(control -> {
            Check name = control.at("name").required();
            String text = name.text();
            if (!name.empty() && (text.length() > NAME_LIMIT || !NAME.matcher(text).matches())) {
                name.invalid("must have at most " + NAME_LIMIT + " characters and match regex ^" + NAME + "$");
            } else if (!name.empty() && !names.add(text)) {
                name.duplicate();
            }
            String dotted = dotted(text);
            if (spec.at("hostNetwork").isTrue() && dotted.startsWith("net.")) {
                name.fresh().invalid("may not be specified when 'hostNetwork' is true");
            } else if (spec.at("hostIPC").isTrue() && OF_IPC.matcher(dotted).matches()) {
                name.fresh().invalid("may not be specified when 'hostIPC' is true");
            }
        });
    }

    /** Converts a sysctl name to dot separators. The first separator in a name determines which kind it uses. */
    private static String dotted(String name) {
        int dot = name.indexOf('.');
        int slash = name.indexOf('/');
        if (slash < 0 || dot >= 0 && dot < slash) {
            return name;
        }
        return name.replace('.', '\0').replace('/', '.').replace('\0', '/');
    }
}
