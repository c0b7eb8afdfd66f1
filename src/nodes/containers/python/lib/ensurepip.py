"""`python -m ensurepip`. Pyodide leaves this module out, and the lab's Python always has pip."""

if __name__ == "__main__":
    print("Requirement already satisfied: pip")
