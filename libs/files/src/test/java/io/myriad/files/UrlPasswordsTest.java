package io.myriad.files;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

final class UrlPasswordsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Post "https://hook:s3cr3t@host/review": reset | Post "https://hook:***@host/review": reset
            redis://:s3cr3t@host:6379/0                   | redis://:***@host:6379/0
            https://me@example.com:s3@cr/3t@host          | https://me@example.com:***@host
            https://me:1234@host                          | https://me:***@host
            [http://a:1,http://me:pw@b,http://you:pw@c]   | [http://a:1,http://me:***@b,http://you:***@c]
            """)
    void masksEveryPassword(String text, String masked) {
        assertThat(UrlPasswords.mask(text)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://me@host:443", "https://host:443/users/me@example.com", "unix:///@kms",
            "https://[::1]:443/@", "https://host:443 is down, tell me@example.com", "a:b@c"})
    void keepsOtherText(String text) {
        assertThat(UrlPasswords.mask(text)).isEqualTo(text);
    }
}
