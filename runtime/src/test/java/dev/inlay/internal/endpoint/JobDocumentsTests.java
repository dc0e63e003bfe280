package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JobDocumentsTests {

    @Test
    void numbersInTheDataStayAsTheyAre() throws IOException {
        String data = "{\"id\":42,\"price\":1.5,\"lines\":[1,null]}";
        JobDocuments.Request request =
                JobDocuments.read("job", ("{\"data\":" + data + "}").getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (JsonGenerator json = new JsonFactory().createGenerator(written)) {
            JobDocuments.write(json, request.job(), null);
        }
        assertThat(written)
                .hasToString(
                        "{\"name\":\"job\",\"data\":{\"@type\":\"type.googleapis.com/google.protobuf.Value\",\"value\":"
                                + data + "}}");
    }
}
