package io.myriad.check.report;

import java.io.StringWriter;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

import io.myriad.check.launch.Check;
import io.myriad.files.ControlCharacters;
import io.myriad.terminal.Verdict;

/** The report for CI servers. A check with findings is a failure, and an inconclusive one an error, since neither has passed. */
final class JunitXml {
    private JunitXml() {}

    static String of(Report report) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", "myriad check operator");
            xml.writeAttribute("tests", Integer.toString(Check.values().length));
            xml.writeAttribute("failures", count(report, Verdict.PROBLEMS));
            xml.writeAttribute("errors", count(report, Verdict.INCONCLUSIVE));
            xml.writeAttribute("skipped", Integer.toString(report.skipped().size()));
            for (Result result : report.results()) {
                startCase(result.check(), xml);
                writeOutcome(report, result, xml);
                xml.writeEndElement();
            }
            for (Check check : report.skipped()) {
                startCase(check, xml);
                xml.writeEmptyElement("skipped");
                xml.writeEndElement();
            }
            xml.writeEndDocument();
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
        return text + "\n";
    }

    private static String count(Report report, Verdict verdict) {
        return Long.toString(report.results().stream().filter(result -> result.verdict() == verdict).count());
    }

    private static void startCase(Check check, XMLStreamWriter xml) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "operator");
        xml.writeAttribute("name", check.text());
    }

    private static void writeOutcome(Report report, Result result, XMLStreamWriter xml) throws XMLStreamException {
        if (result.verdict() == Verdict.SAFE) {
            xml.writeStartElement("system-out");
        } else {
            boolean failed = result.verdict() == Verdict.PROBLEMS;
            xml.writeStartElement(failed ? "failure" : "error");
            xml.writeAttribute("type", result.verdict().text());
            xml.writeAttribute("message",
                    ControlCharacters
                            .escape(failed
                                    ? result.findings().getFirst().message()
                                    : result.unknowns().getFirst().message()));
        }
        xml.writeCharacters(
                ControlCharacters.escapeWithinLines(
                        result.covered() + "\n" + String.join("\n", ReportText.body(report, result))));
        xml.writeEndElement();
    }
}
