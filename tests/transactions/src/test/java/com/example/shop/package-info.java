/** The examples of docs/outbox.md: an application as users write it, so without annotations for null. */
@NullUnmarked
package com.example.shop;

import org.jspecify.annotations.NullUnmarked;
