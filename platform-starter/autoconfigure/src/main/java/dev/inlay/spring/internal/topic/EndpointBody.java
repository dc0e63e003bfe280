package dev.inlay.spring.internal.topic;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import java.lang.reflect.Type;

/** Writes an event in the form that the parameter of an endpoint can read. */
interface EndpointBody {

    /** The type in which {@link #write} needs the data. */
    Type dataType();

    /** Returns the body, and adds the headers that describe it. */
    byte[] write(CloudEvent<?> event, MessageHeaders.Builder headers);
}
