/** What a cluster needs of placement. No API. */
@NullMarked
package dev.inlay.placement.internal;

import org.jspecify.annotations.NullMarked;
