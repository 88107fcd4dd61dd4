package io.myriad.whatif.check.format;

import java.io.StringWriter;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

import io.myriad.files.ControlCharacters;
import io.myriad.whatif.check.Finding;
import io.myriad.whatif.check.Report;

/** The report for CI servers, with a case for each run and each finding. A problem is a failure, and an unknown an error. */
final class JunitXml {
    /** The characters that XML cannot represent, beyond the control characters. */
    private static final Pattern INVALID = Pattern.compile("[\\p{Cs}\\x{FFFE}\\x{FFFF}]");

    private JunitXml() {}

    static String of(Report report) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", "myriad check manifests");
            xml.writeAttribute("tests", Integer.toString(report.runs().size() + report.findings().size()));
            xml.writeAttribute("failures", Long.toString(report.count(Finding.Severity.PROBLEM)));
            xml.writeAttribute("errors", Long.toString(report.count(Finding.Severity.UNKNOWN)));
            xml.writeAttribute("skipped", Long.toString(report.count(Finding.Severity.ACCEPTED)));
            for (Report.Run run : report.runs()) {
                startCase(xml, "runs", run.name(), "system-out");
                endCase(xml, Stream.concat(Stream.of(Sentences.counts(run), Sentences.notChecked(report)),
                        report.assumed().stream().map(object -> "Assumed to exist: " + object)));
            }
            for (Finding finding : report.findings()) {
                write(xml, report, finding);
            }
            xml.writeEndDocument();
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
        return text + "\n";
    }

    private static void write(XMLStreamWriter xml, Report report, Finding finding) throws XMLStreamException {
        startCase(xml, finding.place().file(), Sentences.title(finding), switch (finding.severity()) {
            case PROBLEM -> "failure";
            case UNKNOWN -> "error";
            case WARNING -> "system-out";
            case ACCEPTED -> "skipped";
        });
        if (finding.severity() != Finding.Severity.WARNING) {
            xml.writeAttribute("message", escape(finding.cause()));
        }
        endCase(xml, Sentences.details(report, finding).entrySet().stream()
                .map(line -> line.getKey() + ": " + line.getValue()));
    }

    private static void startCase(XMLStreamWriter xml, String group, String name, String outcome)
            throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", escape(group));
        xml.writeAttribute("name", escape(name));
        xml.writeStartElement(outcome);
    }

    private static void endCase(XMLStreamWriter xml, Stream<String> lines) throws XMLStreamException {
        xml.writeCharacters(lines.map(JunitXml::escape).collect(Collectors.joining("\n")));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static String escape(String text) {
        return INVALID.matcher(ControlCharacters.escape(text)).replaceAll("\uFFFD");
    }
}
