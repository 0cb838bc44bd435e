#!/usr/bin/env python3
"""Staged applies and previews hold their oracles in a few random histories."""
import staged_histories

if __name__ == "__main__":
    staged_histories.main(count=25, with_terraform=0)
