/** What every store of a cluster promises. */
@NullMarked
package dev.inlay.testkit.cluster.internal;

import org.jspecify.annotations.NullMarked;
