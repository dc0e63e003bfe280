package dev.inlay.internal.app;

import dev.inlay.codec.TypeRef;
import dev.inlay.internal.json.AppJson;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Requests the configuration of an application, which contains its actor types: {@code GET /dapr/config}. */
public final class ConfigurationRequest {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationRequest.class);
    private static final TypeRef<Map<String, Object>> DOCUMENT = new TypeRef<>() {};

    /** The size limit of the document, in bytes. */
    private static final int MAX_SIZE = 1 << 20;

    private ConfigurationRequest() {}

    /**
     * Requests the configuration. Returns {@link AppConfiguration#EMPTY} if the application speaks gRPC, does not respond with
     * status 200, or sends a document that cannot be read; the last case is logged. Never fails.
     *
     * @param appId the application's id, sent along as {@code dapr-app-id}
     */
    public static Mono<AppConfiguration> send(AppChannel application, String appId) {
        if (application.grpc() != null) {
            return Mono.just(AppConfiguration.EMPTY);
        }
        MessageHeaders headers = MessageHeaders.builder()
                .add("content-type", "application/json")
                .add("dapr-app-id", appId)
                .build();
        return application
                .invokeRoute(new InvokeRequest(appId, "GET", "dapr/config", "", headers, MessageBody.empty()))
                .flatMap(ConfigurationRequest::read)
                .onErrorResume(error -> {
                    LOG.warn(
                            "The application returned no configuration from /dapr/config: {}", ErrorMessages.of(error));
                    return Mono.just(AppConfiguration.EMPTY);
                })
                .defaultIfEmpty(AppConfiguration.EMPTY);
    }

    private static Mono<AppConfiguration> read(InvokeResponse response) {
        if (response.status() != 200) {
            response.body().release();
            return Mono.just(AppConfiguration.EMPTY);
        }
        return response.body().toBytes(MAX_SIZE).map(bytes -> {
            Map<String, Object> document = AppJson.decode(bytes, DOCUMENT.type());
            LOG.info("Loaded the configuration of the application from /dapr/config");
            return document == null ? AppConfiguration.EMPTY : AppConfiguration.read(document);
        });
    }
}
