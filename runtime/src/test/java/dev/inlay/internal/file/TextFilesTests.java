package dev.inlay.internal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTests {

    private static final String TEXT = "name: shop\r\ncity: Zürich €\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkNamesTheEncoding(String encoding) throws IOException {
        assertThat(TextFiles.decode(("\uFEFF" + TEXT).getBytes(Charset.forName(encoding))))
                .isEqualTo(TEXT);
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, Zürich, Windows-1252", "UTF-16LE, shop, UTF-16"})
    void anyOtherEncodingIsRefusedWithItsName(String encoding, String text, String name) {
        assertThatIOException()
                .isThrownBy(() -> TextFiles.decode(text.getBytes(Charset.forName(encoding))))
                .withMessageContainingAll(name, "save the file as UTF-8");
    }
}
