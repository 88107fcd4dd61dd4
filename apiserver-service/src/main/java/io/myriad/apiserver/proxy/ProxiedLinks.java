package io.myriad.apiserver.proxy;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the links in a proxied server's responses so that they go through the proxy. As upstream, only links with an
 * absolute path on the same server are rewritten.
 *
 * @param prefix the path prefix of the proxy
 * @param hosts the host names by which the server may refer to itself
 */
public record ProxiedLinks(String prefix, List<String> hosts) {
    /** Attributes with links, by element. */
    private static final Map<String, Set<String>> ATTRIBUTES = Map.ofEntries(
            Map.entry("a", Set.of("href")),
            Map.entry("applet", Set.of("codebase")),
            Map.entry("area", Set.of("href")),
            Map.entry("audio", Set.of("src")),
            Map.entry("base", Set.of("href")),
            Map.entry("blockquote", Set.of("cite")),
            Map.entry("body", Set.of("background")),
            Map.entry("button", Set.of("formaction")),
            Map.entry("command", Set.of("icon")),
            Map.entry("del", Set.of("cite")),
            Map.entry("embed", Set.of("src")),
            Map.entry("form", Set.of("action")),
            Map.entry("frame", Set.of("longdesc", "src")),
            Map.entry("head", Set.of("profile")),
            Map.entry("html", Set.of("manifest")),
            Map.entry("iframe", Set.of("longdesc", "src")),
            Map.entry("img", Set.of("longdesc", "src", "usemap")),
            Map.entry("input", Set.of("src", "usemap", "formaction")),
            Map.entry("ins", Set.of("cite")),
            Map.entry("link", Set.of("href")),
            Map.entry("object", Set.of("classid", "codebase", "data", "usemap")),
            Map.entry("q", Set.of("cite")),
            Map.entry("script", Set.of("src")),
            Map.entry("source", Set.of("src")),
            Map.entry("video", Set.of("poster", "src")));
    private static final Pattern ELEMENT = Pattern.compile("<(?:!--|([a-zA-Z][a-zA-Z0-9]*))");
    private static final Pattern ATTRIBUTE = Pattern.compile(
            "[\\s/]*+([^\\s=>/]++)(?:\\s*+=\\s*+(?:\"([^\"]*+)\"|'([^']*+)'|([^\\s>\"']++)))?+");
    private static final Pattern URL = Pattern.compile("(?:https?:)?//([^/]++)(/.*+)", Pattern.DOTALL);
    /** Raw text elements, whose content is not parsed for links. */
    private static final Set<String> TEXTS = Set.of("script", "style", "textarea", "title");

    /** Rewrites the links in an HTML page and leaves everything else unchanged. */
    public String page(String html) {
        StringBuilder page = new StringBuilder(html.length() + html.length() / 8);
        Matcher element = ELEMENT.matcher(html);
        Matcher attribute = ATTRIBUTE.matcher(html);
        int copied = 0;
        int at = 0;
        while (element.find(at)) {
            at = element.end();
            if (element.group(1) == null) {
                at = after(html, "-->", at);
                continue;
            }
            String name = element.group(1).toLowerCase(Locale.ROOT);
            Set<String> links = ATTRIBUTES.getOrDefault(name, Set.of());
            while (attribute.region(at, html.length()).lookingAt()) {
                at = attribute.end();
                int value = attribute.start(2) >= 0 ? 2 : attribute.start(3) >= 0 ? 3 : 4;
                if (attribute.start(value) >= 0 && links.contains(attribute.group(1).toLowerCase(Locale.ROOT))) {
                    page.append(html, copied, attribute.start(value)).append(link(attribute.group(value)));
                    copied = attribute.end(value);
                }
            }
            if (TEXTS.contains(name)) {
                at = after(html, "</" + name, at);
            }
        }
        return page.append(html, copied, html.length()).toString();
    }

    private static int after(String html, String end, int from) {
        int found = html.indexOf(end, from);
        return found < 0 ? html.length() : found + end.length();
    }

    /** Rewrites a URL so that it goes through the proxy. */
    public String link(String url) {
        Matcher absolute = URL.matcher(url);
        String path = url;
        if (absolute.matches()) {
            if (!hosts.contains(absolute.group(1))) {
                return url;
            }
            path = absolute.group(2);
        }
        return !path.startsWith("/") || path.startsWith("//") || path.startsWith(prefix) ? path : prefix + path;
    }
}
