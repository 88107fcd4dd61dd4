package io.myriad.store.disk;

import java.io.IOException;

/**
 * A part of a member's state is missing or corrupt, so the member must not vote. A failure that may pass, such as a
 * denied permission or a full disk, is not damage.
 */
public class DamagedDataException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedDataException(String message) {
        super(message);
    }
}
