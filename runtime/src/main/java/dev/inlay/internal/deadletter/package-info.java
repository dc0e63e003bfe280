/** The form of dead letters in a broker, which the runtime and the brokers share. */
@NullMarked
package dev.inlay.internal.deadletter;

import org.jspecify.annotations.NullMarked;
