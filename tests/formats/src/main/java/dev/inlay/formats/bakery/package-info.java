/**
 * The application of the fixtures {@code after-29c4e4d7/bakery…}, one deployment later. Its stored names and the steps of its workflows must
 * never change. Where the writer's code was different, a comment says so.
 */
@NullMarked
package dev.inlay.formats.bakery;

import org.jspecify.annotations.NullMarked;
