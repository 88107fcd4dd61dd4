package io.myriad.local.kubeconfig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.control.client.ClientOptions;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
final class UserKubeconfigTest {
    private static final String KUBECONFIG = """
            apiVersion: v1
            kind: Config
            clusters: [{name: c, cluster: {server: "https://127.0.0.1:1"%s}}]
            contexts: [{name: x, context: {cluster: c, user: u}}]
            users: [{name: u, user: {%s}}]
            current-context: x
            """;

    @TempDir
    Path directory;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text);
    }

    private static ClientOptions read(Path... files) throws IOException {
        return UserKubeconfig.read(List.of(files), "", "test");
    }

    @Test
    void mergesFilesAsKubectlDoes() throws IOException {
        write("other/token", "beside its file");

        ClientOptions options = read(write("empty", ""),
                write("first", "clusters: [{name: c, cluster: {server: 'https://127.0.0.1:2'}}]"),
                write("other/second", KUBECONFIG.formatted("", "tokenFile: token")));

        assertThat(options.servers().getFirst()).hasToString("https://127.0.0.1:2");
        assertThat(options.credentials().bearerToken().get()).isEqualTo("beside its file");
    }

    @Test
    void runsACredentialPluginOnceWithItsEnvironment() throws IOException {
        Path plugin = write("plugin", """
                #!/bin/sh
                echo "$KUBERNETES_EXEC_INFO" >> "$0.runs"
                printf '{"apiVersion": "client.authentication.k8s.io/v1", "status": {"token": "%s-%s"}}' "$1" "$WHO"
                """);
        assertThat(plugin.toFile().setExecutable(true)).isTrue();

        ClientOptions options = read(write("config", KUBECONFIG.formatted("", """
                exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin, args: [first], \
                env: [{name: WHO, value: me}], interactiveMode: Never, provideClusterInfo: true}""")));

        assertThat(options.credentials().bearerToken().get()).isEqualTo("first-me");
        assertThat(Files.readAllLines(directory.resolve("plugin.runs"))).singleElement().asString()
                .contains("\"server\":\"https://127.0.0.1:1\"");
    }

    @Test
    void readsUtf16() throws IOException {
        Path file = Files.writeString(directory.resolve("config"), "\uFEFF" + KUBECONFIG.formatted("", "token: abc"),
                UTF_16LE);

        assertThat(read(file).credentials().bearerToken().get()).isEqualTo("abc");
    }

    @Test
    void doesNotFallBackToAnotherContext() throws IOException {
        Path first = write("first", "current-context: gone");
        Path second = write("second", KUBECONFIG.formatted("", "token: abc"));

        assertThatThrownBy(() -> read(first, second)).isInstanceOf(UserError.class)
                .hasMessageEndingWith("no context named \"gone\"");
    }

    @Test
    void reportsInvalidFilesWithoutTheirSecrets() throws IOException {
        String valid = KUBECONFIG.formatted("", "token: secret");

        assertRejected(valid.replace("}}]\ncurrent", "\ncurrent"), "not YAML: error in line 6");
        assertRejected("secret", "not a kubeconfig");
        assertRejected("", "no current-context");
        assertRejected(valid.replace("cluster: c", "cluster: d"), "no cluster named \"d\"");
        assertRejected(valid.replace("user: u", "user: v"), "no user named \"v\"");
        assertRejected(KUBECONFIG.formatted(", proxy-url: 'ftp://me:secret@127.0.0.1:1'", ""),
                "proxy-url must be an http://, https:// or socks5:// URL");
    }

    private void assertRejected(String text, String problem) throws IOException {
        Path file = write("config", text);
        assertThatThrownBy(() -> read(file)).isInstanceOf(UserError.class).hasMessage(file + ": " + problem);
    }
}
