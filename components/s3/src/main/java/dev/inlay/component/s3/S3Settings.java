package dev.inlay.component.s3;

import dev.inlay.binding.BindingRequest;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.text.BooleanText;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The manifest of a binding. Not a record, whose text would show the credentials. */
final class S3Settings {

    private static final Logger LOG = LoggerFactory.getLogger(S3Settings.class);

    final String bucket;
    final String region;
    final @Nullable URI endpoint;
    private final ComponentMetadata metadata;

    S3Settings(ComponentContext context) {
        metadata = context.metadata();
        bucket = text("bucket");
        endpoint = text("endpoint").isEmpty() ? null : endpoint(text("endpoint"), flag("disableSSL"));
        // Not the SDK's search for a region, which ends at the metadata service of EC2.
        region = Stream.of(
                        text("region"),
                        System.getenv("AWS_REGION"),
                        System.getenv("AWS_DEFAULT_REGION"),
                        endpoint == null ? "" : "us-east-1")
                .filter(name -> name != null && !name.isBlank())
                .findFirst()
                .orElseThrow(() -> new InvalidComponentException(
                        "region is missing (expected: a name as eu-west-1, here or in the variable AWS_REGION)"));
        if (text("accessKey").isEmpty() != text("secretKey").isEmpty()) {
            throw new InvalidComponentException("only one of accessKey and secretKey has a value (expected: both, or"
                    + " neither for the credentials of the environment)");
        }
        if (!(text("trustAnchorArn") + text("trustProfileArn")).isEmpty()) {
            throw new InvalidComponentException("trustAnchorArn and trustProfileArn (IAM Roles Anywhere) are not"
                    + " supported (cure: accessKey and secretKey, or the credentials of the environment)");
        }
        if (!(text("assumeRoleArn") + text("assumeRoleSessionName")).isEmpty()) {
            LOG.warn("{}: assumeRoleArn and assumeRoleSessionName have no effect, as in Dapr", context.displayName());
        }
        if (flag("insecureSSL")) {
            LOG.warn("{}: with insecureSSL, anybody can pose as the server", context.displayName());
        }
    }

    private static URI endpoint(String text, boolean isPlain) {
        try {
            URI uri = new URI(text.contains("://") ? text : (isPlain ? "http://" : "https://") + text);
            if (uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getScheme().matches("https?")) {
                return uri;
            }
        } catch (URISyntaxException e) {
            // Its message has the text, which may have a password.
        }
        throw new InvalidComponentException("endpoint is not valid (expected: a URL as https://s3.example.com:9000,"
                + " without a user, and without underscores in its host)");
    }

    String text(String field) {
        return Objects.toString(metadata.find(field), "").strip();
    }

    boolean flag(String field) {
        return metadata.flag(field);
    }

    /** A field that a request may override. */
    String text(String field, BindingRequest request) {
        String value = request.metadata().getOrDefault(field, "");
        return value.isEmpty() ? text(field) : value;
    }

    boolean flag(String field, BindingRequest request) {
        return BooleanText.ofMetadata(field, text(field, request));
    }
}
