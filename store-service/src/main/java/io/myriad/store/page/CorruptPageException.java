package io.myriad.store.page;

import io.myriad.store.disk.DamagedDataException;

/**
 * A page is corrupt: its checksum does not match or its content is invalid. Its data is lost; none of it was returned.
 */
public final class CorruptPageException extends DamagedDataException {

    private static final long serialVersionUID = 1L;

    private final int page;

    CorruptPageException(String file, int page, String what) {
        super(file + " is corrupt at page " + page + ": " + what);
        this.page = page;
    }

    /** Returns the number of the corrupt page, or of the first page of the corrupt run. */
    public int page() {
        return page;
    }
}
