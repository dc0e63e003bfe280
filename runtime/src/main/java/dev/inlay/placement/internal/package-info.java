/** What placement shares with actors and the cluster. No API. */
@NullMarked
package dev.inlay.placement.internal;

import org.jspecify.annotations.NullMarked;
