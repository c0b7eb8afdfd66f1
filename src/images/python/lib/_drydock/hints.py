"""The lab's own hints. See src/base/server-text.ts."""


def server_text(text: str, *values: object) -> str:
    """Declares a hint, so that clients can translate it. Returns it in English, with {0}, {1} and so on filled in."""
    return text.format(*values)
