/** When jobs are triggered, and what follows each outcome. No API. */
@NullMarked
package dev.inlay.internal.schedule;

import org.jspecify.annotations.NullMarked;
