package io.myriad.interpreter.shell.file;

/** Operations on the paths of a container. */
public final class FilePaths {
    private FilePaths() {}

    /** Returns the normalized absolute path. Only the root ends with a slash. */
    public static String absolute(String directory, String path) {
        StringBuilder absolute = new StringBuilder();
        for (String part : (path.startsWith("/") ? path : directory + "/" + path).split("/", -1)) {
            if (part.equals("..")) {
                absolute.setLength(Math.max(0, absolute.lastIndexOf("/")));
            } else if (!part.isEmpty() && !part.equals(".")) {
                absolute.append('/').append(part);
            }
        }
        return absolute.isEmpty() ? "/" : absolute.toString();
    }
}
