/** Delivers what a broker has fetched: window, order by key, concurrency, back-off and drain. */
@NullMarked
package dev.inlay.internal.delivery;

import org.jspecify.annotations.NullMarked;
