"""Plays a kernel without Landlock."""


def confine_this_thread(lab_directory):
    return False
