/**
 * The application of the fixtures whose names contain {@code bakery}, one deployment later. Its stored names and the steps of its workflows must
 * never change. Where the writer's code was different, a comment says so.
 */
@NullMarked
package dev.inlay.formats.bakery;

import org.jspecify.annotations.NullMarked;
