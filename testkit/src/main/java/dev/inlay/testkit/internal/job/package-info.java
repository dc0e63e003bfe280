/** The rules that each store of jobs must pass. */
@NullMarked
package dev.inlay.testkit.internal.job;

import org.jspecify.annotations.NullMarked;
