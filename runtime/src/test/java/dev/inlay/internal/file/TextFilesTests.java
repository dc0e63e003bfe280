package dev.inlay.internal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTests {

    private static final String TEXT = "name: shop\r\ncity: Zürich €\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void unicodeIsReadWithAndWithoutAByteOrderMark(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);

        assertThat(TextFiles.decode(TEXT.getBytes(charset))).isEqualTo(TEXT);
        assertThat(TextFiles.decode(("\uFEFF" + TEXT).getBytes(charset))).isEqualTo(TEXT);
    }

    @Test
    void aCodePageIsNamedOrReadLeniently() {
        byte[] content = TEXT.getBytes(Charset.forName("windows-1252"));

        assertThatIOException()
                .isThrownBy(() -> TextFiles.decode(content))
                .withMessageContainingAll("line 2", "Windows-1252");
        assertThat(TextFiles.decodeLeniently(content)).isEqualTo(TEXT);
    }
}
