#!/usr/bin/env python3
"""Staged applies and previews hold their oracles in a few random histories."""
import staged_histories
from sampling import few_in_core

if __name__ == "__main__":
    staged_histories.main(count=few_in_core(25), with_terraform=0)
