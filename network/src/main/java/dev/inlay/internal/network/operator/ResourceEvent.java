package dev.inlay.internal.network.operator;

/**
 * A change of one object.
 *
 * @param json the object as JSON
 * @param isDeleted whether it was deleted, or no longer applies to the application
 */
record ResourceEvent(byte[] json, boolean isDeleted) {}
