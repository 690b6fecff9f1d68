/**
 * The controllers of the pages, with their navigation bar and the pages of runbooks. They read and translate; the
 * other packages of {@code web} decide.
 */
@NullMarked
package io.quiesce.web.pages;

import org.jspecify.annotations.NullMarked;
