/**
 * Name resolution between Dapr and Inlay: {@link dev.inlay.testkit.internal.peer.DaprdNeighbourKit}.
 */
@NullMarked
package dev.inlay.testkit.internal.peer;

import org.jspecify.annotations.NullMarked;
