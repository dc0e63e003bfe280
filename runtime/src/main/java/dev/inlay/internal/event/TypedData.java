package dev.inlay.internal.event;

import dev.inlay.internal.support.ContentType;

/**
 * The data of an event, for a handler that writes them into another envelope. Bytes alone do not tell the string {@code "123"} from
 * the number if the event has no content type.
 *
 * @param type JSON if the event names none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TypedData(byte[] bytes, ContentType type) {}
