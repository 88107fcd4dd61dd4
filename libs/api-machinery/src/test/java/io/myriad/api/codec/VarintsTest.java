package io.myriad.api.codec;

import java.util.Arrays;
import java.util.HexFormat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class VarintsTest {
    @ParameterizedTest
    @CsvSource({"0,00", "127,7f", "128,8001", "150,9601", "16383,ff7f", "16384,808001",
            "9223372036854775807,ffffffffffffffff7f", "-1,ffffffffffffffffff01"})
    void encodesAndDecodes(long value, String hex) {
        byte[] expected = HexFormat.of().parseHex(hex);
        byte[] array = new byte[12];
        ByteArraySink sink = new ByteArraySink();

        int end = Varints.put(array, 1, value);
        Varints.write(value, sink);

        assertThat(Varints.size(value)).isEqualTo(expected.length);
        assertThat(Arrays.copyOfRange(array, 1, end)).isEqualTo(expected);
        assertThat(Arrays.copyOf(sink.array(), sink.size())).isEqualTo(expected);
        assertThat(Varints.get(array, 1)).isEqualTo(value);
    }
}
