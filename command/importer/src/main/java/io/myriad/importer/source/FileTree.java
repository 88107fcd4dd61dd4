package io.myriad.importer.source;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.Set;

/** The files of a directory or of an archive. */
interface FileTree {
    /** Opens a file, at most once and only while it is visited. The caller closes the stream. */
    interface Content {
        InputStream open() throws IOException;
    }

    /**
     * A file.
     *
     * @param path its path in the tree, with slashes
     * @param place how messages name it
     */
    record Entry(String path, String place, Content content) {}

    /** Receives files. */
    interface Visitor {
        void visit(Entry file) throws IOException;
    }

    /** Visits all files. It can be called repeatedly. */
    void forEach(Visitor visitor) throws IOException;

    default Set<String> paths() throws IOException {
        Set<String> paths = new LinkedHashSet<>();
        forEach(file -> paths.add(file.path()));
        return paths;
    }
}
