package dev.inlay.internal.block;

/** The settings of a building block without settings. */
public enum NoSettings {
    INSTANCE
}
