package dev.inlay.state.internal;

/** Marks a state store that encrypts values. A transaction cannot expect one of them, because each encryption gives other bytes. */
public interface EncryptedValues {}
