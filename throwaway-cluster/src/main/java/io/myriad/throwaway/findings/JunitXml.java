package io.myriad.throwaway.findings;

import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

import io.myriad.files.ControlCharacters;

/** Writes a test suite in the XML format that CI servers read. */
public final class JunitXml {
    /** The characters that XML cannot represent, beyond the control characters. */
    private static final Pattern INVALID = Pattern.compile("[\\p{Cs}\\x{FFFE}\\x{FFFF}]");

    /** The result of a test case. */
    public enum Outcome {
        PASSED("system-out"), FAILURE("failure"), ERROR("error"), SKIPPED("skipped");

        private final String element;

        Outcome(String element) {
            this.element = element;
        }
    }

    /**
     * A test case. Its texts may have any character.
     *
     * @param type the kind of a failure or error, or empty
     * @param message the summary of a case that has not passed, or empty
     */
    public record Case(String group, String name, Outcome outcome, String type, String message, List<String> lines) {
        public static Case passed(String group, String name, List<String> lines) {
            return new Case(group, name, Outcome.PASSED, "", "", lines);
        }
    }

    private JunitXml() {}

    public static String of(String suite, List<Case> cases) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuite");
            writeAttribute(xml, "name", suite);
            writeAttribute(xml, "tests", Integer.toString(cases.size()));
            writeAttribute(xml, "failures", count(cases, Outcome.FAILURE));
            writeAttribute(xml, "errors", count(cases, Outcome.ERROR));
            writeAttribute(xml, "skipped", count(cases, Outcome.SKIPPED));
            for (Case each : cases) {
                write(xml, each);
            }
            xml.writeEndDocument();
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
        return text + "\n";
    }

    private static String count(List<Case> cases, Outcome outcome) {
        return Long.toString(cases.stream().filter(each -> each.outcome == outcome).count());
    }

    private static void write(XMLStreamWriter xml, Case test) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement("testcase");
        writeAttribute(xml, "classname", test.group);
        writeAttribute(xml, "name", test.name);
        if (test.lines.isEmpty()) {
            xml.writeEmptyElement(test.outcome.element);
        } else {
            xml.writeStartElement(test.outcome.element);
        }
        if (!test.type.isEmpty()) {
            writeAttribute(xml, "type", test.type);
        }
        if (!test.message.isEmpty()) {
            writeAttribute(xml, "message", test.message);
        }
        if (!test.lines.isEmpty()) {
            xml.writeCharacters(representable(ControlCharacters.escapeWithinLines(String.join("\n", test.lines))));
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static void writeAttribute(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeAttribute(name, representable(ControlCharacters.escape(value)));
    }

    private static String representable(String text) {
        return INVALID.matcher(text).replaceAll("\uFFFD");
    }
}
