package io.myriad.maven;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Surefire's report on one test class.
 *
 * @param failures a line for each test that failed, with the start of its message
 */
record TestReport(String module, String testClass, double seconds, List<String> failures) {
    private static final int MESSAGE_LENGTH_MAX = 400;

    /** Reads the reports in a directory, apart from those of earlier builds. */
    static List<TestReport> writtenSince(Instant start, String module, Path directory) {
        List<TestReport> reports = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return reports;
        }
        // Some file systems keep whole seconds.
        Instant earliest = start.truncatedTo(ChronoUnit.SECONDS);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "TEST-*.xml")) {
            for (Path file : files) {
                if (!Files.getLastModifiedTime(file).toInstant().isBefore(earliest)) {
                    reports.add(read(module, file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return reports;
    }

    private static TestReport read(String module, Path file) throws IOException {
        Element suite;
        try {
            suite = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(file.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " is not a report of Surefire", e);
        }
        String name = suite.getAttribute("name");
        String testClass = name.substring(name.lastIndexOf('.') + 1);
        List<String> failures = new ArrayList<>();
        for (String kind : List.of("failure", "error")) {
            NodeList problems = suite.getElementsByTagName(kind);
            for (int i = 0; i < problems.getLength(); i++) {
                failures.add(describe(testClass, (Element) problems.item(i)));
            }
        }
        return new TestReport(module, testClass, Double.parseDouble(suite.getAttribute("time")), failures);
    }

    private static String describe(String testClass, Element problem) {
        String method = ((Element) problem.getParentNode()).getAttribute("name");
        String message = problem.getAttribute(problem.hasAttribute("message") ? "message" : "type").strip()
                .replaceAll("\\s+", " ");
        return testClass + (method.isEmpty() ? "" : "." + method) + ": "
                + message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
    }
}
