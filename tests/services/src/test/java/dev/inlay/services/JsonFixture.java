package dev.inlay.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads a dump in {@code tests/formats/fixtures} that has comments, and a JSON document in each other line. */
public final class JsonFixture {

    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonFixture() {}

    /** @param name the release and the file, as {@code 89d4ba38/events-sqs.txt} */
    public static List<JsonNode> read(String name) throws IOException {
        List<JsonNode> documents = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("../formats/fixtures", name))) {
            if (!line.startsWith("#")) {
                documents.add(JSON.readTree(line));
            }
        }
        return documents;
    }
}
