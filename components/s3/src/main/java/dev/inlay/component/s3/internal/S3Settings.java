package dev.inlay.component.s3.internal;

import dev.inlay.aws.internal.AwsSettings;
import dev.inlay.binding.BindingRequest;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.internal.support.BooleanText;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The manifest of a binding. Not a record, whose text would show the credentials. */
final class S3Settings {

    private static final Logger LOG = LoggerFactory.getLogger(S3Settings.class);

    final String bucket;
    final AwsSettings aws;
    private final ComponentMetadata metadata;

    S3Settings(ComponentContext context) {
        metadata = context.metadata();
        bucket = text("bucket");
        aws = new AwsSettings(context, flag("disableSSL"), flag("insecureSSL"));
        if (flag("insecureSSL")) {
            LOG.warn("{}: with insecureSSL, anybody can pose as the server", context.displayName());
        }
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
