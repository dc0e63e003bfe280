package dev.inlay.services.llm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.internal.server.ServerPrograms;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A real model on llama.cpp, with the APIs of OpenAI and of Anthropic. Methods block. */
public final class LlamaServer implements AutoCloseable {

    public static final String KEY = "key-of-the-llama";

    private final int port = FreePorts.find();
    private final ChildProcess process;

    public LlamaServer(Path folder) throws IOException {
        Path template = folder.resolve("chat.jinja");
        try (InputStream text = LlamaServer.class.getResourceAsStream("chat.jinja")) {
            Files.copy(text, template);
        }
        process = ChildProcess.start(
                List.of(
                        ServerPrograms.find("llama-server"),
                        "--model",
                        quantized(folder).toString(),
                        "--chat-template-file",
                        template.toString(),
                        "--host",
                        "127.0.0.1",
                        "--port",
                        String.valueOf(port),
                        "--api-key",
                        KEY,
                        // Threads that wait for each other crawl on a busy machine.
                        "--threads",
                        "1",
                        "--parallel",
                        "1",
                        "--ctx-size",
                        "1024",
                        "--cache-ram",
                        "0",
                        "--offline",
                        "--no-webui",
                        "--no-warmup"),
                Map.of("HOME", folder.toString()),
                folder.resolve("llama.log"));
        process.awaitReady(() -> {
            HttpURLConnection health =
                    (HttpURLConnection) URI.create(url() + "/health").toURL().openConnection();
            try {
                return health.getResponseCode() == 200;
            } finally {
                health.disconnect();
            }
        });
    }

    /** Several times as fast on a CPU without instructions for bfloat16. */
    private static Path quantized(Path folder) {
        Path file = folder.resolve("model.gguf");
        List<String> command =
                List.of(ServerPrograms.find("llama-quantize"), model().toString(), file.toString(), "Q8_0", "1");
        try (ChildProcess quantize = ChildProcess.start(command, Map.of(), folder.resolve("quantize.log"))) {
            quantize.handle().onExit().orTimeout(2, TimeUnit.MINUTES).join();
            assertThat(file).as("%s", quantize.lines()).exists();
        }
        return file;
    }

    private static Path model() {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path model = (cache.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache))
                .resolve("inlay/models/smollm2-135m-instruct.gguf");
        assertThat(model).as("the model (cure: run .ci/language_model.py)").exists();
        return model;
    }

    private String url() {
        return "http://127.0.0.1:" + port;
    }

    /** For every type of component. */
    public String endpoint() {
        return url() + "/v1";
    }

    @Override
    public void close() {
        process.close();
    }
}
