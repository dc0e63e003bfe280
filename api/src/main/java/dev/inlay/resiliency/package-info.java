/** The failures that the policies of a Resiliency manifest cause. */
@NullMarked
package dev.inlay.resiliency;

import org.jspecify.annotations.NullMarked;
