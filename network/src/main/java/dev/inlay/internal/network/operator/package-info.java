/** The connection of an instance to Dapr's control plane. */
@NullMarked
package dev.inlay.internal.network.operator;

import org.jspecify.annotations.NullMarked;
