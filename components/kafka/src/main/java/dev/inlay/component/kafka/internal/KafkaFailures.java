package dev.inlay.component.kafka.internal;

import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.internal.failure.BrokerException;
import dev.inlay.internal.support.ErrorMessages;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;

/** Adds the brokers to the exceptions of the client, and says what they mean. */
record KafkaFailures(String brokers) {

    Throwable of(Throwable error) {
        Throwable cause = error instanceof AuthenticationException ? new LoginRefusedException(error) : error;
        return error instanceof KafkaException
                ? new BrokerException(
                        "Kafka at " + brokers + ": " + reason(error), cause, error instanceof RetriableException)
                : error;
    }

    private static String reason(Throwable error) {
        Throwable cause = error.getCause();
        if (error instanceof ConfigException || cause instanceof ConfigException) {
            return ErrorMessages.of(ErrorMessages.rootCause(error));
        } else if (error instanceof TimeoutException) {
            return "no answer in time (" + ErrorMessages.of(error) + ")";
        }
        return ErrorMessages.of(error);
    }
}
